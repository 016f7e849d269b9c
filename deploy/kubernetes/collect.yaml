# A pod that merges the parts of study.yaml into /results/all, and stays for a day so that kubectl cp can fetch it.
apiVersion: v1
kind: Pod
metadata:
  name: twolayerchain-collect
spec:
  restartPolicy: Never
  containers:
    - name: wait
      image: twolayerchain:latest
      imagePullPolicy: Always
      command: [sleep, "86400"]
      volumeMounts:
        - name: results
          mountPath: /results
    # Not an init container: its failure would keep wait from starting, but there are results after exit code 3 too.
    - name: collect
      image: twolayerchain:latest
      imagePullPolicy: Always
      args: [collect, /results/parts, --output, /results/all, --progress, plain]
      workingDir: /study      # collect looks here for the study's input files and programs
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
