# A canary: the route sends one request in ten to the new version, and all that ask for it by a header.
# Open the Apps view and send requests. Then change the weights and apply again.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: web
spec:
  gatewayClassName: orrery
  listeners:
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - name: web
  hostnames:
    - shop.example.com
  rules:
    - backendRefs:
        - name: shop-v1
          port: 80
          weight: 90
        - name: shop-v2
          port: 80
          weight: 10
    - matches:
        - headers:
            - name: version
              value: v2
      backendRefs:
        - name: shop-v2
          port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-v1
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop-v1
  template:
    metadata:
      labels:
        app: shop-v1
    spec:
      containers:
        - name: hello
          image: gcr.io/google-samples/hello-app:1.0
---
apiVersion: v1
kind: Service
metadata:
  name: shop-v1
spec:
  selector:
    app: shop-v1
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-v2
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop-v2
  template:
    metadata:
      labels:
        app: shop-v2
    spec:
      containers:
        - name: hello
          image: gcr.io/google-samples/hello-app:2.0
---
apiVersion: v1
kind: Service
metadata:
  name: shop-v2
spec:
  selector:
    app: shop-v2
  ports:
    - port: 80
      targetPort: 8080
