apiVersion: v1
kind: Namespace
metadata:
  name: day2
  labels:
    pod-security.kubernetes.io/enforce: restricted
