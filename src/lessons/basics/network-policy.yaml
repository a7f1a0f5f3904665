lesson: 1
title: NetworkPolicy
tagline: Who may talk to whom?
description: You close the stock service to everybody, and then let only the shop in.
minutes: 7
parts: [cni, services]
explainedIn: [cni]
cluster: { workers: 2 }
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: stock
    spec:
      podSelector:
        matchLabels:
          app: stock
      policyTypes:
        - Ingress
stops:
  - name: Close the door
    view: apps
    objects: [Deployment, Service, NetworkPolicy, Pod/client]
    edit: policy.yaml
    request: kubectl exec client -- curl -sS -m 3 stock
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
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: all, are: ready, count: 4 }
    intro: By default every pod can connect to every other one. Once a NetworkPolicy selects a pod, only what a policy allows gets through. Here `Ingress` means incoming connections.
    tasks:
      - text: Send a request from `client` straight to the stock service.
        until: { ran: curl stock }
        solution: [kubectl exec client -- curl -sS -m 3 stock]
      - text: Apply the policy, which allows nothing, and send the request again.
        until: [{ objects: NetworkPolicy/stock }, { output: 'curl: (28)' }]
        hints:
          - when: { objects: NetworkPolicy/stock }
            text: The policy is in place. Press "Send a request", which gives up after three seconds.
        solution: [kubectl apply -f policy.yaml, sleep 3, kubectl exec client -- curl -sS -m 3 stock]
    say: The request timed out, because its packets are dropped without an answer. The shop is now locked out too.

  - name: Let the shop in
    edit: policy.yaml
    request: kubectl exec client -- curl -sS -m 3 shop/stock
    intro: '`ingress` is a list of rules. Each has a list `from`, whose entries can be a `podSelector` with `matchLabels`.'
    tasks:
      - text: 'Let the pods with `app: shop` reach the stock service, and keep `client` out.'
        until:
          - { objects: NetworkPolicy, where: { spec.ingress: { exists: true } } }
          - { reaches: 'http://stock', from: app=shop }
          - { reaches: 'http://stock', from: client, count: 0 }
        hints:
          - when: [{ objects: NetworkPolicy, where: { spec.ingress: { exists: true } } }, { reaches: 'http://stock', from: client }]
            text: '`client` gets in too. An empty rule or an empty selector matches everybody.'
          - when: { objects: NetworkPolicy, where: { spec.ingress.*.ports.*.port: 80 } }
            text: 'A policy sees the port of the pod, which is 8080, and not that of the Service.'
          - when: { ran: curl shop/stock, contains: '(28)', latest: true }
            text: 'The request has reached the shop, but the shop waits in vain for the stock service.'
          - text: Below `ingress:` come `- from:` and `- podSelector:`, with `matchLabels` as at the top of the file.
        solution:
          - write:
              policy.yaml: |
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata:
                  name: stock
                spec:
                  podSelector:
                    matchLabels:
                      app: stock
                  policyTypes:
                    - Ingress
                  ingress:
                    - from:
                        - podSelector:
                            matchLabels:
                              app: shop
          - kubectl apply -f policy.yaml
    say: The top `podSelector` says who is protected, and those under `from` say who may connect. Replies are always allowed.

  - name: A second policy
    intro: One policy lets the shop in.
    prepare:
      - apply: |
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            name: stock
          spec:
            podSelector:
              matchLabels:
                app: stock
            policyTypes:
              - Ingress
            ingress:
              - from:
                  - podSelector:
                      matchLabels:
                        app: shop
      - write:
          deny.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: allow-nothing
            spec:
              podSelector:
                matchLabels:
                  app: stock
              policyTypes:
                - Ingress
    question:
      ask: One policy allows a connection. We add a second for the same pods, which allows nothing. Does the connection work?
      answers:
        - text: No, the stricter policy wins
          misconception: A policy can deny what another one allows.
          happens: { output: teapots, count: 0 }
        - text: No, the newer policy wins
          misconception: Policies are evaluated in order.
          happens: { output: teapots, count: 0 }
        - text: Yes, one policy is enough
          right: true
          happens: { output: teapots }
      evidence: { text: 'Both policies apply, and the shop still gets its answer.', mark: 'teapots', look: [NetworkPolicy/default/*] }
    do: [kubectl apply -f deny.yaml, sleep 5; kubectl exec client -- curl -sS -m 3 shop/stock]
    until: { objects: NetworkPolicy/allow-nothing }
    say: Policies only add up. That is why teams begin with one that allows nothing, and add one for each connection.

  - name: A borrowed label
    intro: 'The policy lets in pods with the label `app: shop`.'
    question:
      ask: A policy admits pods with a certain label. We put that label on a pod that was locked out. Does it get in?
      answers:
        - text: Yes, within moments
          right: true
          happens: { output: teapots }
        - text: Only after it has been restarted
          misconception: Policies are applied to a pod when it starts.
          happens: { output: teapots, count: 0 }
        - text: No, it is not part of the Deployment
          misconception: selects-deployments
          happens: { output: teapots, count: 0 }
      evidence: { text: 'The policy asks only for the label, so `client` gets an answer.', mark: 'teapots', look: [NetworkPolicy/default/stock] }
    do: [kubectl label pod client app=shop --overwrite, sleep 5; kubectl exec client -- curl -sS -m 3 stock]
    until: { pods: client, where: { metadata.labels.app: shop } }
    say: A policy trusts labels, so it matters who may change pods. That is the subject of the next lesson.
