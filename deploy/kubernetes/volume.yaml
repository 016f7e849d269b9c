# The volume for the results. Pods on different nodes write to it, so its storage class must support ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: twolayerchain-results
spec:
  accessModes: [ReadWriteMany]
  # storageClassName: nfs     # uncomment to use another class than the cluster's default
  resources:
    requests:
      storage: 10Gi
