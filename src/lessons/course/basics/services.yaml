lesson: 2
revision: 5
title: Services and labels
tagline: How do other pods find mine?
description: You give the shop one name and address that stay the same while its pods come and go.
minutes: 9
parts: [services, kube-proxy, dns]
explainedIn: [service, kube-proxy, request]
learned:
  - Give a group of pods one name that outlives them.
  - Tell a Service's `port` from its `targetPort`.
  - Find out why a Service reaches the wrong pods, or none.
commands:
  - { run: kubectl get pods -o wide, text: List pods with their IP addresses }
  - { run: kubectl get pods --show-labels, text: List pods with their labels }
  - { run: kubectl describe service shop, text: Show a Service's selector and the pods that it has found }
  - { run: kubectl exec client -- curl shop, text: Call a Service from inside the cluster }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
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
          targetPort: 80
  stock.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: stock
stops:
  - name: Every pod has an address
    view: idea/cluster
    show: [workers, users, objects, addresses]
    objects: [used]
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
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: all, are: ready, count: 3 }
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop, count: 2 }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    let:
      ip: { pods: app=shop, where: { spec.nodeName: kind-worker }, take: status.podIP }
    request: kubectl exec client -- curl -sS -m 3 $ip:8080
    assumes: { intro: [client, requests], say: [shop, client, requests] }
    intro: So far, a Service that was set up for you has brought your customers to the pods. It is the pipe above them. Do you really need it?
    tasks:
      - text: Delete the Service, and watch your customers.
        example: kubectl delete service shop
        told: [Service]
        until:
          - { objects: Service/shop, count: 0 }
          - { requests: unanswered, count: 3.. }
        solution: [kubectl delete service shop]
      - text: Every pod still has its own IP address. Press "Send a request" to call one from the pod `client`.
        until: { ran: kubectl exec, strict: true, contains: Welcome to the shop }
        solution: ['kubectl exec client -- curl -sS -m 3 $ip:8080']
    say: The pod answered, but the client had to know its IP address.

  - name: The pods are replaced
    view: idea/request
    choices: { requests: typed }
    request: kubectl exec client -- curl -sS -m 3 $ip:8080
    assumes: { intro: [shop, requests], say: [requests] }
    intro: Pods are replaced all the time, for example by every update of their Deployment.
    question:
      ask: A Deployment replaces its pods. What happens to a request to an old pod's IP address?
      answers:
        - text: The replacement answers it
          reply: A replacement is a new pod, and it inherits nothing from the old one.
          happens: { pods: app=shop, are: new, where: { status.podIP: $ip } }
        - text: Nobody answers it
          right: true
          happens: { reaches: 'http://$ip:8080', from: client, count: 0 }
        - text: The Deployment forwards it to another pod
          reply: A Deployment only creates and deletes pods. Requests never pass through it.
          happens: { reaches: 'http://$ip:8080', from: client }
      evidence: { text: The new pods have new addresses. }
    tasks:
      - text: Delete the shop's pods. They have the label `app=shop`.
        told: all
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: new }
          - { objects: Deployment/shop }
        hints:
          - text: Delete the shop's pods with `kubectl delete pods -l app=shop`.
        solution: [kubectl delete pods -l app=shop]
      - text: Send the same request again.
        afterPrevious: true
        until: { output: 'curl: (' }
        solution: ['kubectl exec client -- curl -sS -m 3 $ip:8080']
    say: Callers need a name that stays. That is a Service.

  - name: Two ports
    edit: service.yaml
    touch: [targetPort]
    choices: { requests: own }
    request: kubectl exec client -- curl -sS -m 3 shop
    assumes: { intro: [shop, client, requests], say: [requests] }
    intro: Pods call a Service by its name and its `port`. It passes each request on to the `targetPort` of a pod.
    docker: Compose services also call each other by name.
    tasks:
      - text: Apply the file, and send a request to the name `shop`.
        told: [shop]
        until: [{ objects: Service/shop }, { any: [{ output: Failed to connect to shop }, { output: Welcome to the shop }] }]
        hints:
          - when: { objects: Service/shop }
            text: The Service exists. Now press "Send a request".
          - when: { output: Could not resolve host }
            text: No Service is named `shop` yet. Press Apply first.
        solution: [kubectl apply -f service.yaml, sleep 2, kubectl exec client -- curl -sS -m 3 shop]
      - text: Make the client reach the shop.
        mark: targetPort
        told: [shop]
        until:
          - { output: Welcome to the shop }
          - { reaches: 'http://shop', from: client }
          - { requests: answered, count: 6.. }
        hints:
          - when: { reaches: 'http://shop', from: client }
            text: The Service works now. Send a request to see the answer.
          - when: { objects: Service/shop, where: { spec.ports.0.port: { not: 80 } } }
            text: '`curl shop` calls port 80, so `port` has to stay 80. The port of the pods is `targetPort`.'
          - when: { objects: Service/shop, where: { spec.ports.0.targetPort: { not: 8080 } } }
            text: 'The request reaches a pod, but nothing listens on that port. Look at the picture: where does the shop listen?'
          - text: Change `targetPort` to 8080, and apply the file again.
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
          - sleep 3; kubectl exec client -- curl -sS -m 3 shop
    say: The name works, whichever pods exist. Send a few more requests, and see that each goes to a random pod.

  - name: A Service finds pods by their labels
    view: idea/labels/Service/default/shop
    objects: [Deployment/shop, Service/shop, Pod/preview]
    edit: service.yaml
    mark: 'app: shop'
    touch: [label/track, label/app]
    prepare:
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
      - kubectl run preview --image=orrery/shop:1.1 --labels=app=shop,track=preview --env='GREETING=Everything is free!'
      - wait: { endpoints: shop, count: 3 }
      - users: { to: Service/default/shop, from: Pod/default/client, perSecond: 2 }
      - wait: { requests: answered, count: 6.. }
    assumes: { intro: [requests], say: [requests] }
    intro: A Service uses the ready pods that have every label in its `selector`. That now includes a colleague's pod, `preview`, whose page offers everything for free.
    wrongPage: Everything is free
    tasks:
      - text: Keep customers away from `preview`, without touching that pod. Drag a label onto the Service, or edit its file.
        until:
          - { endpoints: shop, count: 2.. }
          - { objects: EndpointSlice, where: { endpoints.*.targetRef.name: preview }, count: 0 }
          - &untouched { pods: preview, are: old, where: { metadata.labels.app: shop, metadata.labels.track: preview } }
        hints:
          - when: { not: *untouched }
            text: Your colleague was still using that pod! Turn back time, and change the Service's selector.
            rewind: true
          - when: { objects: Service/shop, where: { spec.selector.track: preview } }
            text: Now everything is free for everybody. Your customers love it, but your accountant does not.
          - when: { endpoints: shop, count: 0 }
            text: Now no pod has all the labels of the selector. Check their spelling.
          - text: 'Write `track: stable` on a new line below `app: shop`, with the same indentation.'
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
    say: The pod `preview` still runs, but gets no more customers. Labels are the only link between a Service and its pods.

  - name: A typo in the selector
    edit: service.yaml
    mark: 'app: '
    assumes: { say: [requests] }
    intro: The cluster checks field names and types when you apply a file.
    question:
      ask: You change a Service's selector to a label that no pod has. What happens?
      answers:
        - text: kubectl reports an error
          reply: The cluster cannot know that it is a typo, because such pods might be created later.
          happens: { objects: Service/shop, where: { spec.selector.app: shop } }
        - text: It is accepted, and requests fail
          right: true
          happens: { endpoints: shop, count: 0 }
        - text: It is accepted, and the old pods keep answering
          reply: A Service does not remember pods. It uses those that match right now.
          happens: { endpoints: shop }
      evidence: { text: None of the healthy pods matches. }
    tasks:
      - text: Try it. Put a typo into the value of `app`, and apply the file.
        until:
          - { endpoints: shop, count: 0 }
          - { requests: unanswered }
          - { objects: Service/shop, where: { spec.selector.app: { exists: true, not: shop } } }
        solution:
          - write:
              service.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: shop
                spec:
                  selector:
                    app: shpo
                  ports:
                    - port: 80
                      targetPort: 8080
          - kubectl apply -f service.yaml
    say: When a Service does not answer, compare its selector with the pods' labels first.

  - name: 'Puzzle: the lost teapots'
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    edit: stock.yaml
    prepare:
      - kubectl delete pod preview --ignore-not-found
      - users: stop
      - kubectl set selector service shop app=shop
      - kubectl run attic --image=orrery/shop:1.1 --labels=app=stock --env='GREETING=Fooled you! The cook'
      - kubectl run cellar --image=orrery/stock:1.0 --labels=app=teapots --env=PORT=9090
      - wait: [{ pods: attic, are: ready }, { pods: cellar, are: ready }]
      - users: { to: 'http://stock', from: Pod/default/client, perSecond: 2 }
      - wait: { requests: unanswered, count: 4.. }
    prepareReason: The typo in the selector has been corrected, so that the shop has its pods back.
    assumes: { intro: [stock, requests], say: [cellar] }
    intro: Customers call `stock`, and nobody answers. One of your pods counts the teapots, but the cook has deleted its Service, and torn the `spec` out of the file.
    example: |
      spec:
        selector:
          app: blog
        ports:
          - port: 80
            targetPort: 8080
    wrongPage: version 1.1
    cook:
      taunt: Your teapots are here somewhere. Happy hunting!
      defeat: Who told you about labels?
    tasks:
      - text: Let your customers see how many teapots are left.
        target: false
        told: [stock]
        until:
          - { requests: answered, count: 4.. }
          - { load: failing, count: 0 }
          - { reaches: 'http://stock', from: client, contains: teapots }
          - &found { objects: EndpointSlice, where: { endpoints.*.targetRef.name: cellar } }
        hints:
          - when: [{ not: *found }, { reaches: 'http://stock', from: client, contains: teapots }]
            text: That is only a copy for experiments. Your real teapots are still where the cook has put them.
          - when: { objects: Service/stock, where: { spec.ports.0.port: { not: 80 } } }
            text: The client calls port 80, so that has to be the Service's `port`.
          - when: [{ objects: Service/stock, where: { spec.selector.app: stock } }, { pods: attic, where: { metadata.labels.app: stock } }]
            text: That is the cook's decoy! Any pod can wear any label. See the others with `kubectl get pods --show-labels`.
          - when: { objects: Service/stock, where: { spec.selector.app: shop } }
            text: Those pods sell teapots, but they do not count them.
          - when: [{ objects: Service/stock }, { endpoints: stock, count: 0 }]
            text: No pod wears that label. `kubectl get pods --show-labels` shows what they do wear.
          - when: { objects: Service/stock, where: { spec.ports.0.targetPort: { not: 9090 } } }
            text: You have the right pod, but the wrong port. Its logs say where it listens.
          - text: You need a label and a port. Try `kubectl get pods --show-labels`, and read the logs of the suspects.
        solution:
          - write:
              stock.yaml: |
                apiVersion: v1
                kind: Service
                metadata:
                  name: stock
                spec:
                  selector:
                    app: teapots
                  ports:
                    - port: 80
                      targetPort: 9090
          - kubectl apply -f stock.yaml
    say: Twelve teapots, safe in the cellar! A Service needs the right label and the right port. The names of the pods mean nothing to it.
