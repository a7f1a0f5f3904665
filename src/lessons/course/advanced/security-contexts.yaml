lesson: 2
revision: 3
title: Security contexts
tagline: What can an intruder do in my container?
description: You play the intruder in your own shop, and then take away what made it easy.
minutes: 8
parts: [kubelet, containerd, apiserver]
explainedIn: [containerd, api-server]
learned:
  - Run a container as an ordinary user, with read-only files.
  - Make a namespace refuse unsafe pods.
commands:
  - run: kubectl exec deploy/shop -- id
    text: Show the user that a container runs as
  - run: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    text: Refuse unsafe pods in a namespace
cluster: { version: '1.36', workers: 1, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      strategy: { type: Recreate }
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
stops:
  - name: An intruder
    view: idea/pod/Deployment/default/shop
    show: [workers, users, objects]
    objects: [used]
    shop: true
    choices: { detail: user }
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl apply -f shop.yaml
      - kubectl create service nodeport shop --tcp=80:8080
      - wait: { endpoints: shop }
      - sleep 3
      - users: { to: Service/default/shop, perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [shop], say: [shop, requests] }
    intro: A bug in the shop lets strangers run commands in its container. Play the stranger, with `kubectl exec`.
    tasks:
      - text: 'Find out who you are: `kubectl exec deploy/shop -- id`.'
        mark: root
        until: { output: uid=0 }
        solution: [kubectl exec deploy/shop -- id]
      - text: 'Leave something behind: `kubectl exec deploy/shop -- touch /etc/backdoor`.'
        told: all
        until: { file: /etc/backdoor, in: app=shop }
        solution: [kubectl exec deploy/shop -- touch /etc/backdoor]
    say: You are root, and can change any file of the shop, while the customers notice nothing. Many images run as root.

  - name: No more root
    choices: { detail: user }
    edit: shop.yaml
    mark: runAsNonRoot
    speed: 2
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: shop }
            spec:
              strategy: { type: Recreate }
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
                      securityContext:
                        runAsNonRoot: true
    assumes: { say: [shop, nodes, requests] }
    intro: A `securityContext` sets a container's user and privileges. This file has one now.
    question:
      ask: 'An image runs as root, and you set `runAsNonRoot: true`. What happens?'
      answers:
        - text: It runs as another user
          reply: It sounds like that, but this field only checks the user. It does not choose one.
          happens: { pods: app=shop, are: new, where: { status.phase: Running } }
        - text: The file is refused
          reply: The API server never looks into images. Only the node finds out.
          happens: { pods: app=shop, are: old }
        - text: It does not start
          right: true
          happens: &refused { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
      evidence:
        text: The node refuses to start the container.
    tasks:
      - text: Apply the file.
        until:
          - *refused
          - { load: failing, count: 50.. }
        solution: [kubectl apply -f shop.yaml]
    say: The shop is very safe now, and closed. It needs a user to run as.

  - name: An ordinary user
    choices: { detail: user }
    edit: shop.yaml
    mark: runAs
    speed: 2
    assumes: { intro: [shop, requests], say: [shop] }
    intro: Root has the user ID 0, and any other ID is an ordinary user. A read-only file system also protects the folders that such a user could write to, such as `/tmp`.
    docker: These are `docker run --user 1000 --read-only`.
    example: |
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        readOnlyRootFilesystem: true
    tasks:
      - text: Add the two lines, and apply the file.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.securityContext.readOnlyRootFilesystem: true } }
          - any:
              - { pods: app=shop, are: ready, where: { spec.containers.0.securityContext.runAsUser: { above: 0 } } }
              - { pods: app=shop, are: ready, where: { spec.securityContext.runAsUser: { above: 0 }, spec.containers.0.securityContext.runAsUser: { exists: false } } }
        hints:
          - when: { pods: app=shop, are: ready, where: { spec.containers.0.securityContext.readOnlyRootFilesystem: { exists: false } } }
            text: 'The shop is open. Now add `readOnlyRootFilesystem: true` too.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  strategy: { type: Recreate }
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
                          securityContext:
                            runAsNonRoot: true
                            runAsUser: 1000
                            readOnlyRootFilesystem: true
          - kubectl apply -f shop.yaml
      - text: 'Break in again: `kubectl exec deploy/shop -- touch /etc/backdoor`.'
        afterPrevious: true
        mark: Read-only
        told: all
        until: { output: Read-only file system }
        solution: [kubectl exec deploy/shop -- touch /etc/backdoor || true]
    say: The intruder can no longer change the shop's files. An app that has to write something gets a volume for just that folder.

  - name: A rule for everyone
    view: idea/cluster
    show: [workers, users, objects, status]
    mark: Warning
    prepare:
      - sleep 5
    assumes: { intro: [shop, 3], say: [3] }
    intro: A label on a namespace makes the API server check pods against a Pod Security Standard. The shop does not yet meet the strictest one, `restricted`.
    question:
      ask: A namespace begins to enforce a standard that your app does not meet. You then scale from one pod to three. How many run?
      answers:
        - text: Only the old one
          right: true
          happens: { pods: app=shop, count: 1 }
        - text: None at all
          reply: A pod is checked when it is created. For a running pod you get only a warning.
          happens: { pods: app=shop, count: 0 }
        - text: All three, since the Deployment is older
          reply: Each new pod is checked, whoever creates it.
          happens: { pods: app=shop, count: 3 }
      evidence:
        text: The Deployment wants three pods, and two are refused.
    tasks:
      - text: Run `kubectl label namespace default pod-security.kubernetes.io/enforce=restricted`.
        told: all
        until: &enforced { objects: Namespace/default, where: { metadata.labels.pod-security.kubernetes.io/enforce: restricted } }
        solution: [kubectl label namespace default pod-security.kubernetes.io/enforce=restricted]
      - text: Run `kubectl scale deployment shop --replicas=3`.
        afterPrevious: true
        told: [shop, replicas, '3']
        until:
          - { objects: Deployment/shop, where: { status.conditions.ReplicaFailure.status: true } }
          - { objects: Deployment/shop, where: { spec.replicas: 3 } }
        hints:
          - when: { pods: app=shop, count: 3 }
            text: These pods were created before the rule. Delete one, and watch what happens.
        solution: [kubectl scale deployment shop --replicas=3]
    say: Checking an object before it is stored is called admission.

  - name: Meet the standard
    edit: shop.yaml
    mark: readOnlyRoot
    speed: 2
    assumes: { intro: [shop, 3], say: [shop] }
    intro: The rule refuses your new pods, and says why in `kubectl events`. Three settings are missing.
    tasks:
      - text: Get three shop pods running, and keep the rule.
        told: [shop]
        until:
          - *enforced
          - { pods: app=shop, are: ready, count: 3, where: { spec.containers.0.securityContext.allowPrivilegeEscalation: false } }
          - { objects: Deployment/shop, where: { status.readyReplicas: 3 } }
          - { rules: shop, count: 3 }
          - { load: failing, count: 0 }
        always:
          - holds: *enforced
            broken: The rule was lifted, so an intruder's pod could have got in too.
        hints:
          - when: { output: would violate, latest: true }
            text: The warning in the terminal lists what is still missing.
          - text: All three lines belong in `securityContext`, aligned with `runAsUser`.
          - text: 'Add `allowPrivilegeEscalation: false`, `capabilities: { drop: [ALL] }` and `seccompProfile: { type: RuntimeDefault }`.'
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: shop }
                spec:
                  strategy: { type: Recreate }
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
                          securityContext:
                            runAsNonRoot: true
                            runAsUser: 1000
                            readOnlyRootFilesystem: true
                            allowPrivilegeEscalation: false
                            capabilities: { drop: [ALL] }
                            seccompProfile: { type: RuntimeDefault }
          - kubectl apply -f shop.yaml
    say: The shop cannot gain rights, has none of root's special powers (capabilities), and its calls to the kernel are filtered (seccomp).
