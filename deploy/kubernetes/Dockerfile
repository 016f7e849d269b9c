# docker build -f deploy/kubernetes/Dockerfile -t twolayerchain:latest .
# Add the Python packages that your model needs with, for example, --build-arg PIP_PACKAGES="torch scikit-learn".
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
RUN dotnet publish src/TwoLayerChainSim.Cli -c Release -o /app

FROM mcr.microsoft.com/dotnet/runtime:11.0

# study.yaml needs flock from util-linux.
RUN apt-get update \
    && apt-get install -y --no-install-recommends python3 python3-venv util-linux \
    && rm -rf /var/lib/apt/lists/*

# The virtual environment provides the commands python and python3, with the package twolayerchain and numpy.
ARG PIP_PACKAGES=""
COPY python /tmp/package
RUN python3 -m venv /opt/venv \
    && /opt/venv/bin/pip install --no-cache-dir /tmp/package $PIP_PACKAGES \
    && rm -rf /tmp/package
ENV PATH=/opt/venv/bin:$PATH

COPY --from=build /app /app
ENTRYPOINT ["dotnet", "/app/twolayerchain.dll"]
