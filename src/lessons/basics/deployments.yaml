lesson: 1
title: Deployments
tagline: How do I keep several pods running?
description: You let a Deployment create, replace and update the shop's pods, and write one yourself.
minutes: 9
parts: [controller-manager, scheduler]
explainedIn: [controller-manager, scheduler]
cluster: { workers: 2 }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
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
              image: orrery/shop:1.0
  stock.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: stock
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: stock
      template:
        metadata:
          labels:
            app: shop
        spec:
          # The containers are missing.
stops:
  - name: Ask for pods
    view: apps
    edit: shop.yaml
    intro: |-
      A Deployment keeps a number of identical pods running. Its `spec` has three parts: `replicas` says how many, `template` is the pod that you know from the last lesson, and `selector` names the label by which it recognises its pods.
    tasks:
      - text: Apply the file.
        until: { pods: app=shop, are: ready }
        solution: [kubectl apply -f shop.yaml]
      - text: Change it so that three pods run.
        until: [{ pods: app=shop, are: ready, count: 3 }, { objects: Deployment/shop, where: { spec.replicas: 3 } }]
        hints:
          - when: { objects: Deployment/shop, where: { spec.replicas: { above: 3 } } }
            text: That is more than three. Lower `replicas`, and the Deployment removes the extra pods.
          - text: Change `replicas`, and apply again.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 3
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
                          image: orrery/shop:1.0
          - kubectl apply -f shop.yaml
    say: The Deployment made a ReplicaSet, which is the object that counts the pods. Each pod has a generated name, and they are spread over the nodes.

  - name: One pod fewer
    intro: In the first lesson, a deleted pod was gone for good. These pods belong to a Deployment.
    prepare:
      - kubectl get deployment shop || kubectl create deployment shop --image=orrery/shop:1.0
      - kubectl scale deployment shop --replicas=3
      - sleep 120
      - wait: { pods: app=shop, are: ready, count: 3 }
    let:
      pod: { pods: app=shop, take: metadata.name }
    question:
      ask: A Deployment has three pods, and we delete one. What happens?
      answers:
        - text: A new pod with a new name is created
          right: true
          happens: { pods: app=shop, are: new, count: 1 }
        - text: The pod comes back under the same name
          misconception: A deleted pod is restarted, like a container.
          happens: { pods: $pod }
        - text: The Deployment lowers its replicas to two
          misconception: Deleting a pod changes what its Deployment asks for.
          happens: { objects: Deployment/shop, where: { spec.replicas: 2 } }
        - text: Two pods run until the file is applied again
          misconception: The cluster acts only when a file is applied.
          happens: { pods: app=shop, count: 2 }
      evidence: { text: One of the three pods is only seconds old., look: [Deployment/default/shop] }
    do:
      - kubectl delete pod $pod
      - sleep 3; kubectl get pods
    until: { pods: app=shop, are: ready, count: 3 }
    say: A controller in the cluster keeps comparing what you asked for with what exists, and fixes the difference. It would do the same if a node failed.

  - name: Change the template
    edit: shop.yaml
    request: kubectl exec deployment/shop -- curl -s localhost:8080
    intro: You had to delete a pod by hand to change it. When the `template` of a Deployment changes, it replaces the pods for you, a few at a time.
    tasks:
      - text: Update the shop to `orrery/shop:1.1`, and watch the picture.
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
          - { pods: app=shop, where: { spec.containers.0.image: { not: 'orrery/shop:1.1' } }, count: 0 }
        hints:
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
            text: The Deployment starts a new pod, waits until it is ready, and only then removes an old one.
          - text: Change the tag in the last line, and apply.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 3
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
          - kubectl apply -f shop.yaml
      - text: List the `replicasets` with kubectl.
        afterPrevious: true
        until: { any: [{ ran: kubectl get replicasets }, { ran: kubectl get all }] }
        hints:
          - text: It works like `kubectl get pods`. The short name is `rs`.
        solution: [kubectl get replicasets]
    say: Each version of the template has its own ReplicaSet. After the rollout the old one is kept with zero pods, so that you can go back to it.

  - name: The selector and the labels
    edit: stock.yaml
    intro: The stock service needs a Deployment too. Somebody copied the shop's file and did not finish it. The labels in the `template` have to match the `selector`, or the Deployment would not recognise its own pods.
    tasks:
      - text: Finish the file, so that two pods run `orrery/stock:1.0`.
        until: { pods: app=stock, are: ready, count: 2, where: { spec.containers.0.image: 'orrery/stock:1.0' } }
        hints:
          - when: { objects: Deployment/stock, where: { spec.selector.matchLabels.app: shop } }
            text: 'This Deployment uses the shop''s label, but each app needs its own. A selector cannot be changed, so run `kubectl delete deployment stock`, and use `app: stock` in both places.'
          - when: { objects: Deployment/stock, where: { spec.template.spec.containers.0.image: { not: 'orrery/stock:1.0' } } }
            text: The Deployment exists, but its image is not `orrery/stock:1.0`.
          - when: { output: does not match template, latest: true }
            text: 'The selector asks for `app: stock`, so the template needs that label. It also needs `containers`, as in any pod.'
          - text: Replace the comment with `containers`, written as in a pod. Then compare the two `app` lines.
        solution:
          - write:
              stock.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: stock
                spec:
                  replicas: 2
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
          - kubectl apply -f stock.yaml
    say: 'A Deployment has `spec` twice: the outer one is its own, and the one inside `template` is that of its pods.'

  - name: Remove the Deployment
    intro: The stock service's pods were created by a ReplicaSet, which was created by the Deployment.
    prepare:
      - kubectl get deployment stock || kubectl create deployment stock --image=orrery/stock:1.0 --replicas=2
    question:
      ask: We delete a Deployment. What happens to its pods?
      answers:
        - text: They keep running, but are no longer replaced
          misconception: Deleting an object leaves behind what it has created.
          happens: { pods: app=stock, are: old }
        - text: They are deleted along with the Deployment
          right: true
          happens: { pods: app=stock, count: 0 }
        - text: They are deleted, and the ReplicaSet replaces them
          misconception: A ReplicaSet outlives its Deployment.
          happens: { pods: app=stock, are: new }
      evidence: { text: 'No ReplicaSet and no pod of `stock` is left.', look: [Namespace//default] }
    do:
      - kubectl delete deployment stock
      - sleep 5; kubectl get replicasets,pods
    until: { pods: app=stock, count: 0 }
    say: Each object knows its owner, and is deleted with it. To get rid of an app, delete its Deployment and not its pods.

  - name: Write your own
    edit: cache.yaml
    intro: 'A Deployment has `apiVersion: apps/v1`. Remember the three parts of its `spec`: how many pods, which label they have, and what they look like.'
    tasks:
      - text: Write and apply a Deployment named `cache`, with two pods that run `redis:7`.
        until:
          objects: Deployment/cache
          where: { status.readyReplicas: 2, spec.replicas: 2, spec.template.spec.containers.*.image: { contains: 'redis:7' } }
        hints:
          - when: { objects: Deployment/cache, where: { spec.replicas: { not: 2 } } }
            text: The Deployment exists, but it does not ask for two pods. Set `replicas`.
          - when: { objects: Deployment/cache, where: { spec.template.spec.containers.0.image: { not: 'redis:7' } } }
            text: The Deployment exists, but its image is not `redis:7`.
          - when: { output: no matches for kind, latest: true }
            text: 'The kind is `Deployment`, with a capital D, and it belongs to `apiVersion: apps/v1`.'
          - text: '`spec` needs `replicas`, `selector` with `matchLabels`, and `template`. The template has `metadata` with the same `labels`, and a `spec` with `containers`.'
          - text: 'kubectl can write a first draft: `kubectl create deployment cache --image=redis:7 --dry-run=client -o yaml > cache.yaml`.'
        solution:
          - write:
              cache.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: cache
                spec:
                  replicas: 2
                  selector:
                    matchLabels:
                      app: cache
                  template:
                    metadata:
                      labels:
                        app: cache
                    spec:
                      containers:
                        - name: redis
                          image: redis:7
          - kubectl apply -f cache.yaml
    say: This is how almost every app runs in Kubernetes. Its pods come and go, each with a new address, so next they need one address that stays.
