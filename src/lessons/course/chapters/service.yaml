lesson: 2
revision: 4
title: Service
tagline: How can one address mean many pods?
description: A Service gives a changing set of pods one stable address. Change labels and probes, and see which pods get the requests.
minutes: 7
parts: [services]
learned:
  - Tell which pods get a Service’s requests.
  - Say what a probe can notice, and what it cannot.
commands:
  - { run: kubectl get endpointslices, text: List the pods behind each Service }
  - { run: kubectl rollout undo deployment shop, text: Go back to the version before }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          containers:
            - name: shop
              image: orrery/shop:1.1
              readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2 }
              lifecycle: { preStop: { sleep: { seconds: 2 } } }
  slice.yaml: |
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata:
      name: mine
      labels: { kubernetes.io/service-name: shop }
    addressType: IPv4
    ports: [{ port: 8080 }]
    endpoints:
      - addresses: [ADDRESS]
stops:
  - name: A Service for three pods
    view: map
    choices: { layers: 'traffic' }
    show: [workers, services, users]
    prepare:
      - apply: shop.yaml
      - kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: all, are: ready, count: 4 }
      - users: { from: Pod/default/client, to: 'http://shop', perSecond: 2 }
      - wait: { requests: unanswered, count: 4.. }
    intro: The shop runs in three pods, but a customer who calls `shop` finds nothing. Put a Service in front of them.
    docker: Compose gives each service such a name by itself.
    typed: true
    do:
      - kubectl expose deployment shop --port=80 --target-port=8080
    until: { requests: answered, count: 10.. }
    say: 'A Service is an address and a list of pods, its endpoints. There is no process that could crash: only rules on every node.'

  - name: Which pods are endpoints?
    view: idea/labels/Service/default/shop
    objects: [Deployment/shop, Service/shop, Pod/stray]
    shop: true
    prepare:
      - kubectl run stray --image=orrery/shop:1.1 --labels=app=test --env='GREETING=Test, do not order!'
      - sleep 10
      - wait: { pods: stray, are: ready }
    assumes: { intro: [shop, stray, requests] }
    intro: 'Labels are name tags on pods. This Service looks for `app=shop`: that is its selector. A colleague’s test pod, named stray, has another label.'
    tasks:
      - text: Give `stray` the shop’s label, and watch the browser.
        example: kubectl label pod stray app=shop --overwrite
        told: all
        until: { endpoints: shop, count: 4 }
        solution: [kubectl label pod stray app=shop --overwrite]
      - text: Customers now see the test page. Take the pod off the list, but keep it running.
        afterPrevious: true
        told: all
        until: { objects: Pod/stray, where: { metadata.labels.app: { not: shop } } }
        hints:
          - when: { objects: Pod/stray, count: 0 }
            text: That works too, but your colleague’s pod is gone. Start this step again, and change only its label.
            rewind: true
          - text: Use the same command with `app=test`.
        solution: [kubectl label pod stray app=test --overwrite]
    say: A Service knows nothing about Deployments. It only looks at labels.

  - name: A failing probe
    view: map
    choices: { layers: 'traffic,rules' }
    prepare:
      - kubectl delete pod stray --ignore-not-found
      - sleep 5
    let:
      pod: { pods: app=shop, take: metadata.name }
    assumes: { intro: [3, requests], say: [2, requests] }
    intro: Every two seconds, each pod is asked whether it can take requests. That is its readiness probe. One pod is about to say no.
    question:
      ask: One of three pods is running, but not ready. Does the Service send it requests?
      answers:
        - text: Yes, as long as it runs
          misconception: running-is-ready
          reply: A running program may be starting up or overloaded, so running is not enough.
          happens: { endpoints: shop, count: 3 }
        - text: Yes, after the kubelet has restarted it
          misconception: readiness-restarts
          reply: The app may just be busy, so a failed readiness probe never causes a restart.
          happens: { restarts: app=shop }
        - text: No, the other two get them all
          right: true
          happens: [{ endpoints: shop, count: 2 }, { containers: app=shop, count: 3 }]
      evidence: { text: 'The pod still matches, but no requests flow to it.' }
    button: Make the probe fail
    buttonAt: Service/default/shop
    do:
      - break: { kind: probe-fail, target: default/$pod, probe: readiness }
    until: [{ rules: shop, count: 2 }, { requests: ended, count: 25.. }]
    say: The label and readiness decide together. The pod is left alone, and gets requests again as soon as its probe passes.

  - name: A broken home page
    choices: { layers: 'traffic,rules' }
    prepare:
      - heal: all
      - wait: { rules: shop, count: 3 }
    assumes: { intro: [3, requests], say: [requests] }
    intro: All three are ready again. Now a release goes out whose home page is nonsense, while its health check still says yes.
    question:
      ask: A pod passes its probe, but serves nonsense. What does Kubernetes do?
      answers:
        - text: It keeps sending users there
          right: true
          happens: { reaches: 'http://shop', from: client, contains: Lorem }
        - text: It removes the pod from the endpoints
          misconception: heals-app
          reply: Only a failed probe would do that, and this one passes.
          happens: { endpoints: shop, count: 0 }
        - text: It goes back to the old version
          reply: A Deployment never rolls back by itself, and it sees nothing wrong here.
          happens: { reaches: 'http://shop', from: client, contains: Welcome }
      evidence: { text: 'The browser shows nonsense, and every pod counts as ready.' }
    do:
      - kubectl set env deployment shop GREETING='Lorem ipsum'
      - sleep 30
    until: [{ pods: app=shop, are: old, count: 0 }, { rules: shop, count: 3 }]
    say: Kubernetes does not read the responses. All that it knows about your app’s health is what your probe tells it.

  - name: Back to the real shop
    choices: { layers: 'traffic,rules' }
    speed: 2
    assumes: { intro: [shop], say: [requests] }
    intro: Nobody else is going to fix this.
    tasks:
      - text: Undo the release with `kubectl rollout undo deployment shop`.
        told: [shop]
        until: [{ reaches: 'http://shop', from: client, contains: Welcome }, { pods: app=shop, are: old, count: 0 }]
        solution: [kubectl rollout undo deployment shop]
    say: Every pod was replaced twice, and the customers never had to learn a new address.

  - name: Write the list yourself
    choices: { layers: 'traffic,rules' }
    shop: false
    edit: slice.yaml
    prepare:
      - wait: [{ rules: shop, count: 3 }, { pods: app=shop, are: leaving, count: 0 }]
    let:
      address: { pods: app=shop, are: ready, take: status.podIP }
    assumes: { intro: [shop], say: [nodes, placement] }
    intro: A controller writes the addresses of the selected pods into an object, an EndpointSlice. You can write one too.
    tasks:
      - text: Break the Service with a selector that matches no pod.
        example: kubectl set selector service shop app=nothing
        told: [shop, selector app]
        until: [{ objects: Service/shop, where: { spec.selector.app: { not: shop } } }, { endpoints: shop, count: 0 }]
        solution:
          - kubectl set selector service shop app=nothing
      - text: Put the address of a shop pod into the file, and apply it.
        afterPrevious: true
        told: [shop, EndpointSlice]
        until: [{ objects: EndpointSlice/mine }, { reaches: 'http://shop', from: client }]
        hints:
          - text: '`kubectl get pods -o wide` lists the addresses.'
        solution:
          - write:
              slice.yaml: |
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata:
                  name: mine
                  labels: { kubernetes.io/service-name: shop }
                addressType: IPv4
                ports: [{ port: 8080 }]
                endpoints:
                  - addresses: [$address]
          - kubectl apply -f slice.yaml
      - text: Your list will be wrong once that pod is replaced. Give the job back to the controller.
        example: kubectl set selector service shop app=shop; kubectl delete endpointslice mine
        afterPrevious: true
        told: [shop, selector app, EndpointSlice]
        until:
          - { objects: Service/shop, where: { spec.selector.app: shop } }
          - { objects: EndpointSlice/mine, count: 0 }
          - { reaches: 'http://shop', from: client }
        solution:
          - kubectl set selector service shop app=shop; kubectl delete endpointslice mine
    say: The nodes’ rules follow the EndpointSlices, whoever writes them. A selector only asks the controller to keep them up to date.
