lesson: 1
title: Services and labels
tagline: How do other pods find mine?
description: You give the shop one name and address that stay the same while its pods come and go.
minutes: 9
parts: [services, kube-proxy, dns]
explainedIn: [service, kube-proxy, request]
cluster: { workers: 2 }
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector:
        app: shop
        track: stable
      ports:
        - port: 80
          targetPort: 80
stops:
  - name: The address of a pod
    view: idea/labels
    objects: [Deployment, Service, Pod/shop-preview]
    intro: Every pod has its own IP address, which all other pods can reach. `kubectl get pods -o wide` shows it, and `-l app=shop` lists only the pods with that label.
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
                  track: stable
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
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
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: all, are: ready, count: 4 }
    let:
      pod: { pods: app=shop, take: metadata.name }
      ip: { pods: app=shop, take: status.podIP }
    question:
      ask: We note the IP address of a Deployment's pod, and delete the pod. Who has that address a little later?
      answers:
        - text: The pod that replaces it
          misconception: A replacement inherits the address of the old pod.
          happens: { pods: app=shop, are: new, where: { status.podIP: $ip } }
        - text: One of the Deployment's other pods
          misconception: The remaining pods take over the addresses of a deleted one.
          happens: { pods: app=shop, are: old, where: { status.podIP: $ip } }
        - text: None of the Deployment's pods
          right: true
          happens: { pods: app=shop, where: { status.podIP: $ip }, count: 0 }
      evidence: { text: 'Compare the two lists: the new pod has a new address.', look: [Pod/default/shop-*] }
    do:
      - kubectl get pods -l app=shop -o wide
      - kubectl delete pod $pod
      - sleep 5; kubectl get pods -l app=shop -o wide
    until: { pods: app=shop, are: ready, count: 2 }
    say: A pod's address lasts only as long as the pod. Callers need a name that stays, and that is a Service.

  - name: Two ports
    edit: service.yaml
    objects: [Deployment/shop, Service/shop, Pod/shop-preview]
    request: kubectl exec client -- curl -sS -m 3 shop
    intro: Other pods call a Service by its name, like a service in Compose. Its `selector` says which pods answer. Callers use its `port`, and it passes them on to the pods' `targetPort`.
    tasks:
      - text: Apply the file, and press "Send a request".
        until: [{ objects: Service/shop }, { ran: kubectl exec curl }]
        solution: [kubectl apply -f service.yaml, sleep 2, kubectl exec client -- curl -sS -m 3 shop]
      - text: The shop listens on port 8080. Fix the Service, and press "Send a request" again. It runs `curl shop` inside a pod named `client`, because only pods know that name.
        until: [{ objects: Service/shop }, { output: pod shop- }, { reaches: 'http://shop', from: client }]
        hints:
          - when: [{ objects: Service/shop }, { reaches: 'http://shop', from: client }]
            text: 'The Service works now. Press "Send a request" to see the answer.'
          - when: { objects: Service/shop, where: { spec.ports.0.port: { not: 80 } } }
            text: '`curl shop` calls port 80, so `port` has to stay 80. The port of the pods is `targetPort`.'
          - when: { objects: Service/shop, where: { spec.ports.0.targetPort: { not: 8080 } } }
            text: The Service has found the pods, but it sends requests to a port on which nothing listens.
          - text: Change `targetPort`, and apply again.
        solution:
          - write:
              service.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  selector:
                    app: shop
                    track: stable
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f service.yaml
          - sleep 3; kubectl exec client -- curl -sS -m 3 shop
    say: Send a few more requests. Each goes to one of the pods, chosen at random. The EndpointSlice lists their addresses, and the cluster keeps it up to date.

  - name: A Service finds pods by their labels
    edit: service.yaml
    request: kubectl exec client -- curl -sS -m 3 shop
    prepare:
      - kubectl run shop-preview --image=orrery/shop:1.1 --labels=app=shop,track=preview
    intro: A Service does not name its pods or their Deployment. It sends requests to the ready pods that have every label in its selector. Click a line of the selector to see which pods have that label.
    tasks:
      - text: List the pods with the option `--show-labels`.
        until: { ran: kubectl get pods --show-labels }
        solution: [kubectl get pods --show-labels]
      - text: Edit the selector so that all three shop pods match, and no others. Apply it.
        until: [{ endpoints: shop, count: 3 }, { objects: Service/shop, where: { spec.selector.app: shop } }]
        hints:
          - when: { objects: Service/shop, where: { spec.selector.app: { not: shop } } }
            text: 'Keep `app: shop`, which is the label that all three have in common.'
          - when: { endpoints: shop, count: ..2 }
            text: All three pods are healthy, but not all of them have both labels of the selector.
          - text: Delete the line with `track`.
        solution:
          - write:
              service.yaml: |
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
          - kubectl apply -f service.yaml
      - text: Send requests until `shop-preview` answers one.
        until: { output: pod shop-preview }
        solution: ['for i in $(seq 40); do kubectl exec client -- curl -sS shop; done | sort -u']
    say: Fewer labels in a selector match more pods. Labels are the only link between a Service and its pods.

  - name: A typo in the selector
    intro: The cluster checks field names and types when you apply a file. It does the same for `kubectl patch`, which changes single fields of an object.
    prepare:
      - apply: |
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
      - kubectl delete pod shop-preview --ignore-not-found
    question:
      ask: We change a Service's selector to a label that no pod has. What happens?
      answers:
        - text: kubectl reports an error
          misconception: The API server checks that a selector matches something.
          happens: { objects: Service/shop, where: { spec.selector.app: shop } }
        - text: It is accepted, and requests fail
          right: true
          happens: [{ output: patched }, { endpoints: shop, count: 0 }]
        - text: It is accepted, and the old pods keep answering
          misconception: A Service remembers the pods that it once selected.
          happens: { endpoints: shop }
      evidence: { text: The outlined Service has no endpoints., look: [Service/default/shop], mark: 'curl:' }
    do:
      - kubectl patch service shop -p '{"spec":{"selector":{"app":"shpo"}}}'
      - sleep 3; kubectl exec client -- curl -sS -m 3 shop
    until: { endpoints: shop, count: 0 }
    say: Nothing warns you of a selector that matches no pod. When a Service does not answer, compare its selector with the pods' labels first.

  - name: Write your own
    view: apps
    objects: [Deployment, Service]
    edit: stock-service.yaml
    request: kubectl exec client -- curl -sS -m 3 shop/stock
    prepare:
      - apply: |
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
    intro: 'The shop''s page `/stock` calls `http://stock`, but there is no such Service yet. The stock pods have the label `app: stock` and listen on port 8080. A Service has `apiVersion: v1`, and its selector needs no `matchLabels`.'
    tasks:
      - text: Write and apply a Service named `stock`, on port 80.
        until: [{ objects: Service/stock }, { reaches: 'http://stock', from: client, contains: teapots }]
        hints:
          - when: { output: cannot unmarshal object, latest: true }
            text: In a Service the labels stand directly below `selector`, and each entry of `ports` begins with a dash.
          - when: { objects: Service/stock, where: { spec.selector.app: { not: stock } } }
            text: 'The Service exists, but its selector does not ask for `app: stock`.'
          - when: { objects: Service/stock, where: { spec.ports.0.port: { not: 80 } } }
            text: The shop calls port 80, so that has to be the Service's `port`.
          - when: { objects: Service/stock, where: { spec.ports.0.targetPort: { not: 8080 } } }
            text: The stock pods listen on port 8080. Without `targetPort`, a Service uses the same number as its `port`.
          - text: '`spec` needs a `selector` and `ports`, a list whose entry has `port` and `targetPort`. `cat service.yaml` shows the shop''s.'
        solution:
          - write:
              stock-service.yaml: |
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
          - kubectl apply -f stock-service.yaml
      - text: Send a request, which the shop passes on to the stock service.
        until: { output: teapots }
        solution: [kubectl exec client -- curl -sS -m 3 shop/stock]
    say: A Deployment runs an app, and a Service gives it a name inside the cluster. A later lesson lets users in from outside.
