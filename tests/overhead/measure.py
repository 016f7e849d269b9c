"""What the simulator adds to PyTorch's training of 100 samples, in processor time. Linux only.

    python tests/overhead/measure.py [twolayerchain [mlp-64 mlp-1258 cnn]]

The script is its own learning program: at each training it reads the processor clock of the simulator that started it.
"""
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np

DEVICES, EPISODES, WARM_UP = 20, 10, 4
SCENARIO = f"""
scheme: vanilla-ideal
episodes: {EPISODES}
replications: 1
network: {{mec-nodes: 5, devices-per-mec: {DEVICES // 5}}}
learning: {{program: ["{sys.executable}", "{Path(__file__).resolve()}", MODEL], samples-per-device: 100, test-samples: 100}}
"""


def learn(model):
    os.environ["TWOLAYERCHAIN_FORK"] = "0"  # The simulator must be the parent, whose clock is read below.
    from twolayerchain import serve
    import torch
    from torch import nn

    if model == "cnn":
        net = nn.Sequential(
            nn.Unflatten(1, (1, 28, 28)), nn.Conv2d(1, 32, 5), nn.ReLU(), nn.MaxPool2d(2), nn.Conv2d(32, 64, 5), nn.ReLU(),
            nn.MaxPool2d(2), nn.Flatten(), nn.Linear(1024, 916), nn.ReLU(), nn.Linear(916, 10))
    else:
        hidden = int(model.removeprefix("mlp-"))
        net = nn.Sequential(nn.Linear(784, hidden), nn.ReLU(), nn.Linear(hidden, 10))
    parameters = sum(one.numel() for one in net.parameters())
    simulator = (~os.getppid() << 3) | 2  # What clock_getcpuclockid returns.
    log = open("times.txt", "a", buffering=1)

    def train(net, images, labels):  # That of examples/my_model.py.
        start = time.thread_time()
        optimiser = torch.optim.SGD(net.parameters(), lr=0.1)
        for batch in torch.randperm(len(labels)).split(32):
            optimiser.zero_grad()
            nn.functional.cross_entropy(net(images[batch]), labels[batch]).backward()
            optimiser.step()
        print(parameters, time.thread_time() - start, time.clock_gettime(simulator), time.process_time(), file=log)

    serve(net, train, lambda *_: (0, 0))


def measure(command, model):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "study.yaml").write_text(SCENARIO.replace("MODEL", model))
        subprocess.run([*command, "run", "study.yaml", "--threads", "1", "--progress", "off"], cwd=folder, check=True,
                       stdout=subprocess.DEVNULL)
        rows = np.loadtxt(Path(folder, "times.txt"))[:-1]  # The last training repeats the first.
        parameters, training, simulator, python = rows[(WARM_UP - EPISODES) * DEVICES - 1 :].T
    own = 1e3 * training[1:].mean()
    steps = 1e3 * np.diff(simulator).reshape(-1, DEVICES)  # Before an episode's first training the simulator does all its other work.
    costs = steps[:, 1:].mean(), steps.mean(), 1e3 * np.diff(python).mean() - own
    print(f"| {model} | {parameters[0]:,.0f} | {own:.3g} ms |", *(f"{ms:.2f} ms, {100 * ms / own:.1f} % |" for ms in costs), flush=True)


if "TWOLAYERCHAIN_SEED" in os.environ:
    learn(sys.argv[1])
else:
    print("| model | parameters | training | simulator: the exchange | simulator: everything | Python package |")
    for name in sys.argv[2:] or ("mlp-64", "mlp-1258", "cnn"):
        measure(sys.argv[1:2] or ["twolayerchain"], name)
