apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: api
  labels:
    app.kubernetes.io/name: api
    app.kubernetes.io/component: app_server
  annotations:
    kubernetes.io/description: site.arch:16
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: api
  podMetricsEndpoints:
    - portNumber: 9090
      relabelings:
        - targetLabel: job
          replacement: api
        - targetLabel: component
          replacement: api
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: pages
  labels:
    app.kubernetes.io/name: pages
    app.kubernetes.io/component: cache
  annotations:
    kubernetes.io/description: site.arch:20
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: pages
  podMetricsEndpoints:
    - portNumber: 9121
      relabelings:
        - targetLabel: job
          replacement: pages
        - targetLabel: component
          replacement: pages
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: store
  labels:
    app.kubernetes.io/name: store
    app.kubernetes.io/component: sql_database
  annotations:
    kubernetes.io/description: site.arch:22
spec:
  selector:
    matchLabels:
      cnpg.io/cluster: store
  podMetricsEndpoints:
    - portNumber: 9187
      relabelings:
        - targetLabel: job
          replacement: store
        - targetLabel: component
          replacement: store
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: missing-data
spec:
  groups:
    - name: missing-data
      rules:
        - alert: TargetDown
          expr: up{job="pages"} == 0 or up{job="store"} == 0
          for: 5m
          labels:
            severity: ticket
          annotations:
            summary: Prometheus cannot scrape a target
        - alert: JobAbsent
          expr: absent(up{job="pages"}) or absent(up{job="store"})
          for: 5m
          labels:
            severity: page
          annotations:
            summary: Prometheus finds no target of a job
