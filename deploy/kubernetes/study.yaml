# A study as an indexed job: each pod does one of 20 shares, into a volume that all pods write to. docs/guides/cluster.md has
# the commands that create the image, the ConfigMap and the volume, and that collect the results.
apiVersion: batch/v1
kind: Job
metadata:
  name: twolayerchain-study
spec:
  completions: 20
  parallelism: 10
  completionMode: Indexed
  backoffLimitPerIndex: 2
  podFailurePolicy:
    rules:
      - action: Ignore        # the node was drained or the pod was preempted: the part resumes elsewhere
        onPodConditions:
          - type: DisruptionTarget
      - action: FailJob       # bad input: no other pod would do better
        onExitCodes:
          containerName: study
          operator: In
          values: [2]
      - action: FailIndex     # an unexpected verdict in a part of a campaign: a retry would find it again
        onExitCodes:
          containerName: study
          operator: In
          values: [3]
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: study
          image: twolayerchain:latest
          imagePullPolicy: Always     # collect refuses parts of different builds, so no node may use an older image
          # Kubernetes may start two pods for one index. The second must wait, because a busy folder gives exit code 2.
          # With --no-fork the simulator replaces flock, so it gets SIGTERM and its exit code is the container's.
          command: [flock, --no-fork, /results/index-$(JOB_COMPLETION_INDEX).lock, dotnet, /app/twolayerchain.dll]
          args: [sweep, /study/study.yaml, --part, auto/20, --threads, $(THREADS), --output, /results/parts,
                 --resume, --progress, plain]
          env:
            - name: THREADS         # as many as are requested below, not as the node has
              valueFrom:
                resourceFieldRef:
                  containerName: study
                  resource: requests.cpu
          resources:
            requests:
              cpu: "4"
              memory: 4Gi
          volumeMounts:
            - name: study
              mountPath: /study
            - name: results
              mountPath: /results
      volumes:
        - name: study
          configMap:
            name: twolayerchain-study
        - name: results
          persistentVolumeClaim:
            claimName: twolayerchain-results
