# A pod that merges the parts of study.yaml into /results/all, and then waits for an hour so that kubectl cp can fetch it.
apiVersion: v1
kind: Pod
metadata:
  name: twolayerchain-collect
spec:
  restartPolicy: Never
  initContainers:
    - name: collect
      image: twolayerchain:0.1.0
      args: [collect, /results/parts, --output, /results/all, --progress, plain]
      workingDir: /study      # collect looks here for the study's input files and programs
      volumeMounts:
        - name: study
          mountPath: /study
        - name: results
          mountPath: /results
  containers:
    - name: wait
      image: twolayerchain:0.1.0
      command: [sleep, "3600"]
      volumeMounts:
        - name: results
          mountPath: /results
  volumes:
    - name: study
      configMap:
        name: twolayerchain-study
    - name: results
      persistentVolumeClaim:
        claimName: twolayerchain-results
