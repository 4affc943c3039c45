# Workers in Kubernetes. The secret has the address of the Redis server, and the key that signs tasks and results:
# kubectl create secret generic protocol-notebook --from-literal=redis=rediss://:PASSWORD@HOST:6379 --from-literal=key=KEY
# For checks, a second secret has the address of a bucket and its keys:
# kubectl create secret generic protocol-notebook-store --from-literal=PROTOCOL_NOTEBOOK_STORE=https://HOST/BUCKET \
#   --from-literal=AWS_ACCESS_KEY_ID=ID --from-literal=AWS_SECRET_ACCESS_KEY=KEY --from-literal=AWS_REGION=REGION
apiVersion: apps/v1
kind: Deployment
metadata:
  name: protocol-notebook-worker
spec:
  replicas: 4
  selector:
    matchLabels:
      app: protocol-notebook-worker
  template:
    metadata:
      labels:
        app: protocol-notebook-worker
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      containers:
        - name: worker
          image: protocol-notebook-worker:0.9.0
          args: [node, node_modules/protocol-notebook/dist/cli.js, worker, --threads, "2"]
          env:
            - name: PROTOCOL_NOTEBOOK_REDIS
              valueFrom:
                secretKeyRef:
                  name: protocol-notebook
                  key: redis
            - name: PROTOCOL_NOTEBOOK_KEY
              valueFrom:
                secretKeyRef:
                  name: protocol-notebook
                  key: key
          envFrom:
            - secretRef:
                name: protocol-notebook-store
                optional: true
          resources:
            requests:
              cpu: "2"
              memory: 1Gi
            limits:
              # Each thread keeps a partition of a check, which may take 4 GiB.
              memory: 9Gi
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            allowPrivilegeEscalation: false
