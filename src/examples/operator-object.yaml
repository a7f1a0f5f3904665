# 4. An object of the new kind. The operator gives it its children.
apiVersion: example.com/v1
kind: Website
metadata:
  name: blog
spec:
  replicas: 2
