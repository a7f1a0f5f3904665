lesson: 1
title: Names and namespaces
tagline: How do several teams share a cluster?
description: The stock service moves to a namespace of its own, and the shop has to find it there.
minutes: 7
parts: [dns, apiserver]
explainedIn: [dns]
cluster: { workers: 2 }
files:
  stock.yaml: |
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
  config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop-config
    data:
      GREETING: Hello
stops:
  - name: Folders for objects
    view: apps
    objects: [Deployment, Service]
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
          ---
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
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
    intro: A name has to be unique only within a namespace. So far everything was in the namespace `default`. The option `-n NAME` makes kubectl work in another one, and `-A` lists the objects of all namespaces.
    tasks:
      - text: List the pods of all namespaces.
        until: { ran: kubectl get pods, contains: coredns }
        solution: [kubectl get pods -A]
      - text: Create a namespace named `warehouse`, with `kubectl create`.
        until: { objects: Namespace/warehouse }
        hints:
          - text: The type is `namespace`.
        solution: [kubectl create namespace warehouse]
      - text: Apply `stock.yaml` in that namespace.
        until: { endpoints: stock, namespace: warehouse }
        hints:
          - when: { output: unchanged, latest: true }
            text: That went to `default`, where the stock service already exists. Add `-n warehouse`.
        solution: [kubectl apply -f stock.yaml -n warehouse]
    say: There are now two Services named `stock`. The pods in `kube-system` are parts of Kubernetes itself.

  - name: Two of the same name
    intro: The pod `client` is in `default`.
    prepare:
      - apply: |
          apiVersion: v1
          kind: Namespace
          metadata:
            name: warehouse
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
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
            namespace: warehouse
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
            namespace: warehouse
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
    question:
      ask: Two namespaces each have a Service `stock`. A pod in one of them calls `http://stock`. Who answers?
      answers:
        - text: The one in the caller's namespace
          right: true
          happens: [{ output: namespace default, count: 4 }]
        - text: The one that was created last
          misconception: A Service's name is global, and the newest one wins.
          happens: { output: namespace warehouse, count: 4 }
        - text: Sometimes one, and sometimes the other
          misconception: Services of the same name share their requests.
          happens: [{ output: namespace default }, { output: namespace warehouse }]
      evidence: { text: 'Every answer comes from `default`.', mark: '(namespace default)', look: [Service/default/stock] }
    do:
      - for i in 1 2 3 4; do kubectl exec client -- curl -sS -m 3 stock ; done
    until: { output: teapots }
    say: A short name is looked up in the caller's own namespace. The full name is `stock.default.svc.cluster.local`.

  - name: Across the border
    intro: '`stock.warehouse` is short for the full name of the other Service.'
    question:
      ask: A pod calls a Service in another namespace, by a name that includes the namespace. What happens?
      answers:
        - text: The connection is blocked
          misconception: namespaces-isolate
          happens: { output: 'curl: (28)' }
        - text: The name is not found
          misconception: DNS answers only for the caller's own namespace.
          happens: { output: Could not resolve }
        - text: It gets an answer
          right: true
          happens: { output: namespace warehouse }
      evidence: { text: 'The answer comes from `warehouse`.', mark: '(namespace warehouse)', look: [Service/warehouse/stock] }
    do: [kubectl exec client -- curl -sS -m 3 stock.warehouse]
    until: { output: teapots }
    say: Namespaces separate names, permissions and quotas, but not the network. That takes a NetworkPolicy.

  - name: Finish the move
    edit: config.yaml
    request: kubectl exec client -- curl -sS -m 3 shop/stock
    intro: The shop calls the host that is named in its variable `STOCK_HOST`, or `stock` without it.
    tasks:
      - text: Delete the Deployment and the Service `stock` in `default`.
        until: [{ objects: Service/stock, count: 0 }, { objects: Deployment/stock, count: 0 }]
        hints:
          - text: '`kubectl delete -f stock.yaml` deletes both.'
        solution: [kubectl delete -f stock.yaml --ignore-not-found]
      - text: Make the shop's `/stock` page work again, with the Service in `warehouse`.
        until: [{ pods: app=shop, are: new }, { reaches: 'http://shop/stock', from: client, contains: warehouse }]
        hints:
          - when: { objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { exists: true, not: stock.warehouse } } }
            text: The name of a Service in another namespace has the form `SERVICE.NAMESPACE`.
          - when: [{ objects: ConfigMap/shop-config, where: { data.STOCK_HOST: '*' } }, { pods: app=shop, are: old }]
            text: The ConfigMap has changed, but these pods got their variables before that.
          - text: Add `STOCK_HOST` to the ConfigMap, apply it, and restart the Deployment.
        solution:
          - write:
              config.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Hello
                  STOCK_HOST: stock.warehouse
          - kubectl apply -f config.yaml
          - kubectl rollout restart deployment shop
    say: Only Services can be reached across namespaces by name. A pod can use ConfigMaps and Secrets only from its own.
