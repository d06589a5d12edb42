apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: entry
  labels:
    app.kubernetes.io/name: entry
    app.kubernetes.io/component: load_balancer
  annotations:
    kubernetes.io/description: site.arch:7
spec:
  gatewayClassName: eg
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      tls:
        mode: Terminate
        certificateRefs:
          - name: entry-tls
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: entry
  labels:
    app.kubernetes.io/name: entry
    app.kubernetes.io/component: load_balancer
  annotations:
    kubernetes.io/description: site.arch:7
spec:
  parentRefs:
    - name: entry
      sectionName: https
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /
      backendRefs:
        - name: api
          port: 8080
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: entry.redirect
  labels:
    app.kubernetes.io/name: entry
    app.kubernetes.io/component: load_balancer
  annotations:
    kubernetes.io/description: site.arch:7
spec:
  parentRefs:
    - name: entry
      sectionName: http
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect:
            scheme: https
            statusCode: 301
