lesson: 1
title: Secrets
tagline: Where do passwords go?
description: You store the shop's payment key in a Secret, mount it as a file, and see how little base64 hides.
minutes: 6
parts: [kubelet, etcd]
explainedIn: [etcd, kubelet]
cluster: { workers: 2 }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
            - name: shop
              image: orrery/shop:1.1
              envFrom:
                - configMapRef:
                    name: shop-config
stops:
  - name: Store a key
    view: apps
    objects: [Deployment/shop, Service/shop, Secret, ConfigMap]
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
      - apply: shop.yaml
    intro: A Secret is like a ConfigMap, but it is a type of its own so that fewer people can be allowed to read it. Create it with a command, to keep the value out of the files that you commit.
    tasks:
      - text: Run `kubectl create secret generic payment --from-literal=key=teapot123`.
        until: { objects: Secret/payment, where: { data.key: '*' } }
        hints:
          - when: { objects: Secret/payment }
            text: The Secret has no key named `key`. Delete it, and create it again.
        solution: [kubectl create secret generic payment --from-literal=key=teapot123]
      - text: Show the Secret as YAML.
        until: { ran: kubectl get secret -o yaml, contains: 'key:' }
        hints:
          - text: Add `-o yaml` to `kubectl get secret payment`.
        solution: [kubectl get secret payment -o yaml]
    say: The value is shown as a string of letters and digits.

  - name: Who can read it?
    intro: The value does not look like what you typed.
    prepare:
      - kubectl delete secret payment --ignore-not-found; kubectl create secret generic payment --from-literal=key=teapot123
    question:
      ask: Somebody may run `kubectl get secret`. Can they get at the original value?
      answers:
        - text: No, it is encrypted with the cluster's key
          misconception: The values of a Secret are encrypted.
          happens: { output: teapot123, count: 0 }
        - text: Yes, with one more command
          right: true
          happens: { output: teapot123 }
        - text: No, only a hash of it is stored
          misconception: A Secret stores a hash, as a table of passwords does.
          happens: { output: teapot123, count: 0 }
      evidence: { text: This is the original value., mark: teapot123, look: [Secret/default/payment] }
    do:
      - kubectl get secret payment -o jsonpath='{.data.key}' | base64 -d; echo
    until: { output: teapot123 }
    say: Base64 is an encoding and not encryption. A Secret is protected by permissions, which a later lesson covers.

  - name: Mount it as a file
    edit: shop.yaml
    intro: 'A Secret can become variables with `envFrom` and `secretRef`, or files, one for each key. Files take two steps: the pod lists the Secret under `volumes`, and the container names that volume under `volumeMounts`.'
    tasks:
      - text: Mount the Secret `payment` at `/etc/payment`. A volume has a `name`, and `secret` with a `secretName`. Its mount has the same `name`, and a `mountPath`.
        until:
          - { pods: app=shop, are: ready, where: { spec.volumes.*.secret.secretName: payment, spec.containers.0.volumeMounts.*.mountPath: /etc/payment } }
          - { pods: app=shop, are: old, count: 0 }
        hints:
          - when: { output: 'volumeMounts[0].', latest: true }
            text: 'The entry of `volumeMounts` has the volume''s `name` and a `mountPath`.'
          - when: { output: unknown field, latest: true }
            text: '`volumes` belongs to the pod and lines up with `containers`. `volumeMounts` belongs to the container and lines up with `image`.'
          - when: { objects: Deployment/shop, where: { spec.template.spec.volumes: { exists: true }, spec.template.spec.containers.0.volumeMounts: { exists: false } } }
            text: The pod has the volume, but the container does not mount it yet.
          - text: The entry of `volumeMounts` has the volume's `name` and a `mountPath`.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 2
                  selector:
                    matchLabels:
                      app: shop
                  template:
                    metadata:
                      labels:
                        app: shop
                    spec:
                      containers:
                        - name: shop
                          image: orrery/shop:1.1
                          envFrom:
                            - configMapRef:
                                name: shop-config
                          volumeMounts:
                            - name: payment
                              mountPath: /etc/payment
                      volumes:
                        - name: payment
                          secret:
                            secretName: payment
          - kubectl apply -f shop.yaml
      - text: Read the file with `kubectl exec deployment/shop -- cat /etc/payment/key`.
        until: { ran: kubectl exec, contains: teapot123 }
        solution: [sleep 5, kubectl exec deployment/shop -- cat /etc/payment/key; echo]
    say: ConfigMaps are mounted in the same way, which is how a pod gets a configuration file.

  - name: A new key
    intro: Variables kept their old value when you changed a ConfigMap. This Secret is mounted as a file.
    prepare:
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    volumeMounts:
                      - name: payment
                        mountPath: /etc/payment
                volumes:
                  - name: payment
                    secret:
                      secretName: payment
      - kubectl rollout status deployment shop
    question:
      ask: We change a Secret that pods have mounted. What is in the file two minutes later?
      answers:
        - text: The old value
          misconception: A mounted Secret is copied once, when the pod starts.
          happens: { output: teapot123 }
        - text: The new value, because the pods were replaced
          misconception: Changing a Secret restarts the pods that use it.
          happens: { pods: app=shop, are: new }
        - text: The new value, in the same pods
          right: true
          happens: [{ output: kettle456 }, { pods: app=shop, are: new, count: 0 }]
      evidence: { text: 'The file has the new key.', mark: 'kettle456', look: [Secret/default/payment] }
    do:
      - kubectl patch secret payment -p '{"stringData":{"key":"kettle456"}}'
      - sleep 120; kubectl exec deployment/shop -- cat /etc/payment/key; echo
    until: { objects: Secret/payment }
    say: The kubelet updates mounted files after a short delay. Your program still has to read the file again.
