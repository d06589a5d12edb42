apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
  labels:
    app.kubernetes.io/name: orders
    app.kubernetes.io/component: sql_database
  annotations:
    kubernetes.io/description: old.arch:6
data:
  POSTGRES_DB: app
  POSTGRES_USER: app
  PGDATA: /var/lib/postgresql/data/pgdata
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  labels:
    app.kubernetes.io/name: orders
    app.kubernetes.io/component: sql_database
  annotations:
    kubernetes.io/description: old.arch:6
spec:
  serviceName: orders
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: orders
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/name: orders
        app.kubernetes.io/component: sql_database
      annotations:
        checksum/config: cf737220196baee1
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 70
        runAsGroup: 70
        fsGroup: 70
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: orders
      containers:
        - name: orders
          image: postgres:17-alpine
          ports:
            - name: main
              containerPort: 5432
          envFrom:
            - configMapRef:
                name: orders
          env:
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: passwords
                  key: ORDERS_PASSWORD
          resources:
            requests:
              cpu: 1000m
              memory: 2048Mi
            limits:
              memory: 2048Mi
          startupProbe:
            tcpSocket:
              port: main
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            exec:
              command:
                - pg_isready
                - -U
                - app
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          livenessProbe:
            tcpSocket:
              port: main
            periodSeconds: 10
            failureThreshold: 3
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
              subPath: data
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/name: orders
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 100Gi
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  labels:
    app.kubernetes.io/name: orders
    app.kubernetes.io/component: sql_database
  annotations:
    kubernetes.io/description: old.arch:6
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: orders
  ports:
    - name: main
      port: 5432
      targetPort: main
