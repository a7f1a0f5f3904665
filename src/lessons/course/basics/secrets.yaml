lesson: 2
revision: 6
title: Secrets
tagline: Where do passwords go?
description: You store the shop's payment key in a Secret, see how little base64 hides, and replace the key when it leaks.
minutes: 8
parts: [kubelet, etcd]
explainedIn: [etcd, kubelet]
learned:
  - Keep a password in a Secret, and out of your files.
  - Explain why base64 protects nothing.
  - Mount a Secret as a file that is updated when the Secret changes.
commands:
  - { run: kubectl create secret generic payment --from-literal=key=teapot123, text: Store a value in a Secret }
  - { run: "kubectl get secret payment -o jsonpath='{.data.key}' | base64 -d", text: Read a value of a Secret }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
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
              envFrom:
                - configMapRef: { name: shop-config }
              lifecycle: # for smooth updates
                preStop:
                  sleep:
                    seconds: 2
              image: orrery/shop:1.1
              env:
                - name: PAYMENT_KEY
                  valueFrom:
                    secretKeyRef:
                      name: payment
                      key: key
stops:
  - name: A key that is not in Git
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create service nodeport shop --tcp=80:8080
      - apply: shop.yaml
      - wait: { pods: app=shop, where: { status.containerStatuses.0.state.waiting.reason: CreateContainerConfigError } }
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: unanswered, count: 8.. }
    assumes: { intro: [shop, requests] }
    intro: Your shop now takes payments, and cannot start without its payment key. That key belongs in a Secret, which is like a ConfigMap for passwords.
    tasks:
      - text: Create the Secret with a command, so that no file holds the password. It gets one entry, named `key`.
        example: |
          kubectl create secret generic payment \
            --from-literal=key=teapot123
        told: [Secret]
        until:
          - { objects: Secret/payment, where: { data.key: '*' } }
          - { endpoints: shop }
          - { requests: answered, count: 8.. }
        hints:
          - when: { objects: Secret/payment, where: { data.key: { exists: false } } }
            text: The Secret has no entry named `key`. Delete it, and create it again.
        solution:
          - |-
            kubectl create secret generic payment \
              --from-literal=key=teapot123
      - text: The shop is open. Now look at what the cluster has stored.
        example: kubectl get secret payment -o yaml
        mark: 'key:'
        until: { ran: kubectl get secret -o yaml, strict: true, contains: 'key:' }
        solution: [kubectl get secret payment -o yaml]
    say: Your key has turned into a jumble of letters, in a format called base64. That looks safe.

  - name: Who can read it?
    prepare:
      - kubectl delete secret payment --ignore-not-found; kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl exec deployment/shop -- printenv PAYMENT_KEY | grep -qx teapot123 || kubectl rollout restart deployment shop
      - kubectl rollout status deployment shop
    prepareReason: The next steps use the key from the example.
    intro: 'A colleague pastes that output into a public chat, with the line `key: dGVhcG90MTIz`. The cook is reading that chat.'
    question:
      ask: A stranger sees the output of `kubectl get secret -o yaml`. Can they get the original value?
      answers:
        - text: No, it is encrypted with the cluster's key
          reply: A cluster can encrypt Secrets on its disk, but what kubectl shows is never encrypted.
          happens: { output: teapot123, count: 0 }
        - text: Yes, with one command
          right: true
          happens: { output: teapot123 }
        - text: No, it is only a hash
          reply: The app needs the original value, so a hash would be of no use.
          happens: { output: teapot123, count: 0 }
      evidence: { text: That is your key., mark: teapot123 }
    tasks:
      - text: Be the cook, and try it.
        example: echo dGVhcG90MTIz | base64 -d
        until: { ran: base64, strict: true, contains: teapot123 }
        hints:
          - when: { ran: base64, strict: true, latest: true }
            text: Capital and small letters matter here, and the 0 is a zero.
        solution: [echo dGVhcG90MTIz | base64 -d; echo]
    say: The cook has your key! Base64 is only another way to write the same text. What protects a Secret is permissions, which a later lesson covers.

  - name: The key as a file
    view: idea/config/Secret/default/payment
    shop: true
    choices: { rules: later }
    edit: shop.yaml
    prepare:
      - write:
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
                  volumes:
                    - name: payment
                      secret:
                        secretName: payment
                  containers:
                    - name: shop
                      envFrom:
                        - configMapRef: { name: shop-config }
                      lifecycle: # for smooth updates
                        preStop:
                          sleep:
                            seconds: 2
                      image: orrery/shop:1.1
                      env:
                        - name: PAYMENT_KEY
                          valueFrom:
                            secretKeyRef:
                              name: payment
                              key: key
    assumes: { intro: [payment, shop] }
    intro: A volume is a folder that a container can mount. `shop.yaml` now makes one from the Secret.
    docker: Compose also mounts its `secrets` as files.
    tasks:
      - text: Make the volume `payment` appear at `/etc/payment`. `volumeMounts` goes below `image`.
        example: |
          volumeMounts:
            - name: photos
              mountPath: /var/photos
        mark: 'image:'
        told: [shop, payment]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.volumeMounts.*.mountPath: /etc/payment } }
          - { pods: app=shop, are: old, count: 0 }
        hints:
          - when: { output: unknown field, latest: true }
            text: '`volumeMounts` lines up with `image`, and `mountPath` lines up with `name`.'
          - when: { output: Not found, latest: true }
            text: A mount needs a volume of the same name. The one in the file is called `payment`.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.volumeMounts.0.mountPath: { exists: true, not: /etc/payment } } }
            text: The volume is mounted, but the shop looks for it at `/etc/payment`.
        solution:
          - write: &mounted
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
                      volumes:
                        - name: payment
                          secret:
                            secretName: payment
                      containers:
                        - name: shop
                          envFrom:
                            - configMapRef: { name: shop-config }
                          lifecycle: # for smooth updates
                            preStop:
                              sleep:
                                seconds: 2
                          image: orrery/shop:1.1
                          volumeMounts:
                            - name: payment
                              mountPath: /etc/payment
                          env:
                            - name: PAYMENT_KEY
                              valueFrom:
                                secretKeyRef:
                                  name: payment
                                  key: key
          - kubectl apply -f shop.yaml
      - text: Each entry of the Secret is now a file. Read yours.
        example: kubectl exec deployment/shop -- cat /etc/payment/key
        until: { ran: kubectl exec, strict: true, contains: teapot123 }
        solution: [kubectl exec deployment/shop -- cat /etc/payment/key; echo]
    say: The container now has the key twice, as a variable and as a file. ConfigMaps are mounted in the same way.

  - name: Change the locks
    choices: { rules: later, shown: Secret/default/payment }
    touch: [value]
    speed: 10
    prepare:
      - write: *mounted
      - kubectl apply -f shop.yaml; kubectl rollout status deployment shop
    assumes: { intro: [payment], say: [nodes] }
    intro: The payment company has sent you a new key, `kettle456`.
    question:
      ask: You change a Secret that a pod has as a variable and as a file. Which of them gets the new value?
      answers:
        - text: Neither of them
          reply: That is true of the variable. The node keeps mounted files up to date.
          happens: { file: /etc/payment/key, in: app=shop, contains: teapot123 }
        - text: Both of them
          reply: A variable is copied only when the container starts, just as with a ConfigMap.
          happens: { succeeds: kubectl exec deployment/shop -- printenv PAYMENT_KEY, contains: kettle456 }
        - text: Only the file
          right: true
          happens: [{ file: /etc/payment/key, in: app=shop, contains: kettle456 }, { pods: app=shop, are: new, count: 0 }]
      evidence: { text: 'The file was updated after a delay, but the variable was not.' }
    tasks:
      - text: Replace the key in the picture with `kettle456`, press Enter, and watch both copies.
        until: { file: /etc/payment/key, in: app=shop, contains: kettle456 }
        solution:
          - kubectl patch secret payment -p '{"stringData":{"key":"kettle456"}}'
    say: The node updates mounted files after a short delay, and your program has to read them again. A variable keeps its value for as long as its container runs.
    sayIf: { pods: app=shop, are: old }

  - name: 'Puzzle: the stolen key'
    view: idea/cluster
    shop: false
    speed: 2
    prepare:
      - write: *mounted
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
      - kubectl delete secret payment --ignore-not-found; kubectl create secret generic payment --from-literal=key=oolong789
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: accountant }
          spec:
            selector: { matchLabels: { app: accountant } }
            template:
              metadata: { labels: { app: accountant } }
              spec:
                containers:
                  - name: accountant
                    image: orrery/stock:1.0
                    env: [{ name: PAYMENT_KEY, valueFrom: { secretKeyRef: { name: payment, key: key } } }]
      - kubectl create deployment stock --image=orrery/stock:1.0
      - wait: [{ pods: app=accountant, are: ready }, { pods: app=stock, are: ready }]
      - kubectl delete secret payment
      - kubectl create secret generic note --from-literal=text='Your key is gone! Only a container that ran all night could remember it. The cook'
      - kubectl apply -f shop.yaml
      - sleep 5
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, note], say: [shop, accountant] }
    intro: You changed the key once more last night, and wrote it down nowhere. Now the cook has deleted the Secret, and the shop cannot start. He has left a Secret named `note` in its place.
    cook:
      taunt: No key, no payments. Do read my note!
      defeat: That accountant remembers everything.
    tasks:
      - text: Find last night's key, and reopen the shop with it.
        target: false
        told: [Secret]
        until:
          - &restored { objects: Secret, where: { data.key: { contains: b29sb25nNzg5 } } }
          - { endpoints: shop }
          - &paying { succeeds: kubectl exec deployment/shop -- printenv PAYMENT_KEY, contains: oolong789 }
          - not: &plain { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.PAYMENT_KEY.value: { exists: true } } }
          - { load: failing, count: 0 }
        hints:
          - when: *plain
            text: Now everybody who can read the Deployment can read the key. Let the variable come from the Secret again.
          - when: { objects: Secret/payment, where: { data.key: { exists: false } } }
            text: The Secret has no entry named `key`. Delete it, and create it again.
          - when: [*restored, { objects: Secret/payment }, { endpoints: shop }, { not: *paying }]
            text: The Secret is right now, but the running container still has the wrong key in its variable.
          - when: [*restored, { objects: Secret/payment }]
            text: That is the key! The node tries again in a moment, and then the shop starts.
          - when: { output: oolong789 }
            text: There it is! The shop expects it in the Secret `payment`, as the entry `key`.
          - when: { pods: app=accountant, are: old, count: 0 }
            text: The cook cheers, because the last copy of the key was in that container. Turn back time.
            rewind: true
          - when: { objects: Secret/payment, where: { data.key: { oneOf: [dGVhcG90MTIz, a2V0dGxlNDU2] } } }
            text: That key has expired. The shop shows its page with any key, but the payment company would refuse this one. Delete this Secret, and look for last night's key.
          - when: { objects: Secret/payment }
            text: The shop starts with any key, but the payment company accepts only the right one. Delete this Secret, and keep looking.
          - when: { pods: app=shop, are: new }
            text: The new pod waits for the same Secret. Which pods started while it still existed?
          - text: Read his note with `kubectl get secret note -o yaml`, and decode it with `base64 -d`.
          - text: A running container keeps its variables. Ask the other pods with `kubectl exec` and `printenv`.
          - text: Store the key with `kubectl create secret generic payment --from-literal=key=VALUE`.
        solution:
          - kubectl exec deployment/accountant -- printenv PAYMENT_KEY
          # The second line is for a reader who has already stored a wrong key.
          - |-
            kubectl create secret generic payment --from-literal=key=oolong789 ||
              (kubectl patch secret payment -p '{"stringData":{"key":"oolong789"}}' && kubectl rollout restart deployment shop)
    say: The accountant never forgets, and the shop takes payments again. Remember how easy that was. Whoever can run a command in a container can read its Secrets.
