# A study as an indexed job: each pod does one of 20 shares, into a volume that all pods write to. docs/cluster.md has the
# commands that create the image, the ConfigMap and the volume, and that collect the results.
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
      - action: Ignore        # the node was drained or another pod came first: what is finished is kept, and the part resumes elsewhere
        onPodConditions:
          - type: DisruptionTarget
      - action: FailJob       # bad input: no other pod would do better
        onExitCodes:
          containerName: study
          operator: In
          values: [2]
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: study
          image: twolayerchain:0.1.0
          args: [sweep, /study/study.yaml, --part, auto/20, --threads, $(THREADS), --output, /results/parts, --resume, --progress, plain]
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
