lesson: 2
revision: 3
title: Quotas and default limits
tagline: How do I stop one team from taking the whole cluster?
description: You give a greedy team a budget, so that the shop has room again.
minutes: 6
parts: [apiserver]
explainedIn: [api-server, scheduler]
learned:
  - Cap what a namespace may reserve with a ResourceQuota.
  - Give containers default requests with a LimitRange.
commands:
  - run: kubectl describe quota -n lab
    text: Show what a namespace has used of its quota
  - run: kubectl get events -n lab
    text: Find out why pods were refused
cluster: { version: '1.36', workers: 1, nodeResources: { cpu: '4' }, knownImagesOnly: true }
files:
  quota.yaml: |
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: budget
      namespace: lab
    spec:
      hard:
        requests.cpu: '2'
  defaults.yaml: |
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: defaults
      namespace: lab
    spec:
      limits:
        - type: Container
          defaultRequest: { cpu: '1' }
stops:
  - name: No room for the shop
    view: idea/cluster
    show: [workers, users, objects, capacity]
    objects: [used]
    edit: quota.yaml
    mark: requests.cpu
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl create namespace lab
      - kubectl create deployment trial -n lab --image=orrery/stock:1.0 --replicas=0
      - kubectl set resources deployment trial -n lab --requests=cpu=500m
      - kubectl scale deployment trial -n lab --replicas=7
      - wait: { pods: app=trial, namespace: lab, are: ready, count: 7 }
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 1
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    resources: { requests: { cpu: '1' } }
      - kubectl create service nodeport shop --tcp=80:8080
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: ended, count: 6.. }
    assumes: { intro: [shop, nodes] }
    intro: The lab's experiments have reserved 3.5 of the node's 4 CPUs, and the shop does not fit. A ResourceQuota caps the total of a namespace.
    tasks:
      - text: Apply the file, which allows the lab 2 CPUs.
        told: [ResourceQuota]
        until: &quota { objects: ResourceQuota/budget, namespace: lab, where: { spec.hard.requests.cpu: '2' } }
        solution: [kubectl apply -f quota.yaml]
    say: Nothing has changed yet. A quota does not remove pods that already exist.
    sayIf: { pods: app=trial, namespace: lab, count: 7 }

  - name: The lab starts again
    view: idea/namespaces/ResourceQuota/lab/budget
    shop: true
    speed: 2
    assumes: { intro: [7, 4, 3], say: [shop, 4, requests] }
    intro: You delete the lab's pods. Its Deployment still wants seven, with half a CPU each.
    question:
      ask: A quota has room for four of a Deployment's seven pods. What happens to the other three?
      answers:
        - text: They stay Pending
          reply: Pending pods exist, and wait for a node. A quota refuses them before that.
          happens: { pods: app=trial, namespace: lab, are: unplaced, count: 3 }
        - text: They run, and all seven get less
          reply: A quota never changes a pod. It only says yes or no.
          happens: { pods: app=trial, namespace: lab, are: placed, count: 7 }
        - text: They are never created
          right: true
          happens: { pods: app=trial, namespace: lab, count: ..4 }
      evidence:
        text: The lab has only four pods, and the shop fits.
    tasks:
      - text: Run `kubectl delete pods --all -n lab`.
        told: [Deployment]
        until:
          - { pods: app=shop, are: ready }
          - { pods: app=trial, namespace: lab, count: 4 }
          - &seven { objects: Deployment/trial, namespace: lab, where: { spec.replicas: 7 } }
          - { load: failing, count: 0 }
        always:
          - holds: *quota
            broken: The lab's quota of 2 CPUs was changed or removed. It is what keeps room for the shop.
        hints:
          - when: { not: *seven }
            text: Let the quota do the work. The Deployment `trial` should still want seven pods.
          - when: { pods: app=shop, are: new }
            text: That was the shop's namespace. Add `-n lab`.
        solution: [kubectl delete pods --all -n lab]
    say: The shop is open. `kubectl get events -n lab` lists the refused pods.

  - name: A way around it?
    prepare:
      - kubectl scale deployment trial -n lab --replicas=2
      - sleep 10
    assumes: { intro: [idea, requests], say: [requests] }
    intro: The lab has scaled down, and half of its quota is free. Now it tries a pod that requests no CPU at all.
    question:
      ask: A quota on CPU requests has room left. You create a pod without any request. What happens?
      answers:
        - text: It is refused
          right: true
          happens: { pods: idea, namespace: lab, count: 0 }
        - text: It runs, and counts as nothing
          reply: That would be a way around every quota, so each container has to state its request.
          happens: { pods: idea, namespace: lab, where: { status.qosClass: BestEffort } }
        - text: It gets what is left of the quota
          reply: A quota fills nothing in. That is the job of another object.
          happens: { pods: idea, namespace: lab, where: { status.qosClass: Burstable } }
      evidence:
        text: The error says that the pod must specify its request.
    tasks:
      - text: Run `kubectl run idea -n lab --image=nginx`.
        mark: must specify
        told: [idea]
        until: { output: must specify }
        solution: [kubectl run idea -n lab --image=nginx || true]
    say: That is fair, but now no quick `kubectl run` works in the lab.

  - name: Sensible defaults
    view: idea/cluster
    show: [workers, users, objects]
    edit: defaults.yaml
    mark: defaultRequest
    speed: 2
    assumes: { intro: [4, requests], say: [shop] }
    intro: A LimitRange fills in the requests that a new container leaves out. This one is too generous, because the lab has only one CPU left.
    example: kubectl create deployment ideas -n lab --image=nginx --replicas=4
    tasks:
      - text: Apply the largest default that lets this command's four pods fit, and then run the command.
        told: [LimitRange]
        until:
          - { objects: LimitRange, namespace: lab, where: { spec.limits.*.defaultRequest.cpu: 250m } }
          - { pods: app=ideas, namespace: lab, are: ready, count: 4, where: { spec.containers.0.resources.requests.cpu: { atLeast: 250m } } }
          - &trial { pods: app=trial, namespace: lab, count: 2 }
          - { endpoints: shop }
          - { objects: Deployment/ideas, namespace: lab, where: { spec.replicas: 4 } }
        always:
          - holds: *quota
            broken: The lab's quota of 2 CPUs was changed or removed. It is what keeps room for the shop.
        hints:
          - when: { not: *trial }
            text: The lab still needs its two `trial` pods.
          - when: { pods: app=ideas, namespace: lab, where: { spec.containers.0.resources.requests.cpu: { above: 250m } } }
            text: These pods are too large, and keep their requests. Apply a smaller default, and run `kubectl delete pods -n lab -l app=ideas`.
          - when: { pods: app=ideas, namespace: lab, where: { spec.containers.0.resources.requests.cpu: { below: 250m } } }
            text: They fit, but part of the quota goes unused. Apply a larger default, and run `kubectl delete pods -n lab -l app=ideas`.
          - text: One CPU is `1000m`. Divide it by four.
        solution:
          - write:
              defaults.yaml: |
                apiVersion: v1
                kind: LimitRange
                metadata:
                  name: defaults
                  namespace: lab
                spec:
                  limits:
                    - type: Container
                      defaultRequest: { cpu: 250m }
          - kubectl apply -f defaults.yaml
          - kubectl create deployment ideas -n lab --image=nginx --replicas=4
    say: The lab can experiment freely within its budget, and the shop keeps its room.
