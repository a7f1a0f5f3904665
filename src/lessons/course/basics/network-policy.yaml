lesson: 2
revision: 5
title: NetworkPolicy
tagline: Who may talk to whom?
description: A hacked blog is reading your stock. You build a wall around the stock, and open gates only for those who need them.
minutes: 7
parts: [cni, services]
explainedIn: [cni]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Explain how a NetworkPolicy puts a wall around pods.
  - Let in only the pods that have a certain label.
  - Tell what several policies allow together.
commands:
  - { run: kubectl get networkpolicies, text: Lists the policies and the pods that they protect. }
  - { run: kubectl describe networkpolicy protect-stock, text: Says whom a policy lets in. }
  - { run: kubectl exec blog -- curl -m 3 stock, text: Tries a connection from inside a pod. }
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: protect-stock
    spec:
      podSelector:
        matchLabels:
          app: stock
      policyTypes: [Ingress]
  strict.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-nothing
    spec:
      podSelector:
        matchLabels:
          app: stock
      policyTypes: [Ingress]
stops:
  - name: An uninvited guest
    view: idea/cluster
    show: [workers, users, objects, calls, status]
    objects: [used]
    edit: policy.yaml
    speed: 2
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: orders }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop, track: stable } }
            template:
              metadata: { labels: { app: shop, track: stable } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom: [{ configMapRef: { name: shop-config } }, { secretRef: { name: payment } }]
                    readinessProbe: { httpGet: { path: /healthz, port: 8080 } }
                    resources: { requests: { cpu: 200m, memory: 64Mi } }
                    volumeMounts: [{ name: data, mountPath: /data }]
                volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop }
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - kubectl run blog --image=curlimages/curl:8.17.0 --labels=app=blog -- sleep infinity
      - wait: { pods: blog, are: ready }
      - users: { to: Service/default/shop/stock, from: kind-worker, perSecond: 2, patienceMs: 2000 }
      - users: { name: blog, to: 'http://stock', from: Pod/default/blog, perSecond: 1, patienceMs: 2000 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [stock, blog, requests], say: [shop, blog] }
    intro: The cook has broken into your blog's pod, and is using it to read your stock. Nothing stops him, because every pod may connect to every other.
    docker: It is as if all containers shared one Docker network.
    tasks:
      - text: See what the cook sees. Call `stock` from the pod `blog`.
        example: kubectl exec blog -- curl -sS -m 3 stock
        until: { any: [{ ran: kubectl exec blog, strict: true, contains: teapots }, { output: 'curl: (28)' }] }
        solution: [kubectl exec blog -- curl -sS -m 3 stock]
      - text: Apply this file to put a wall around `stock`. Keep an eye on your customers.
        until:
          - { objects: NetworkPolicy }
          - { load: failing, of: users, count: 50.. }
          - { endpoints: stock }
          - { reaches: 'http://stock', from: blog, count: 0 }
        solution: [kubectl apply -f policy.yaml]
    say: The wall is a NetworkPolicy. It keeps out the blog, but your own shop too.
    sayIf: { reaches: 'http://stock', from: app=shop, count: 0 }

  - name: A gate for the shop
    view: idea/reach/Deployment/default/stock
    shop: true
    edit: policy.yaml
    mark: policyTypes
    speed: 2
    assumes: { intro: [shop], say: [stock, blog, requests] }
    intro: '`podSelector` says who is behind the wall. Gates go into `ingress`, which here means incoming connections.'
    tasks:
      - text: 'Add a gate for the pods with the label `app: shop`, and apply the file.'
        example: |
          ingress:
            - from:
                - podSelector:
                    matchLabels:
                      app: NAME
        until:
          - { reaches: 'http://stock', from: app=shop }
          - { reaches: 'http://stock', from: blog, count: 0 }
          - &noStranger { reaches: 'http://stock', from: newcomer, count: 0 }
          - not: &hash { objects: NetworkPolicy, where: { spec.ingress.*.from.*.podSelector.matchLabels.pod-template-hash: { exists: true } } }
        hints:
          - when: *hash
            text: A gate for `pod-template-hash` lasts only until your next release, whose pods get another hash. Choose a label that stays.
          - when: { objects: NetworkPolicy/protect-stock, where: { spec.podSelector.matchLabels.app: { not: stock } } }
            text: 'You have moved the wall. Keep `app: stock` in the upper `podSelector`, and name the caller below `from`.'
          - when: [{ reaches: 'http://stock', from: blog }, { objects: NetworkPolicy/protect-stock }]
            text: The blog gets in too. An empty rule or an empty selector matches everybody.
          - when: &onlyBlogIsOut [{ objects: NetworkPolicy, where: { spec.ingress.*.from.*.podSelector.matchExpressions.*.operator: { oneOf: [NotIn, DoesNotExist] } } }, { reaches: 'http://stock', from: blog, count: 0 }, { not: *noStranger }]
            text: The blog is out, but any other pod gets in. Select the pods to let in, rather than the pods to keep out.
          - when: { objects: NetworkPolicy, where: { spec.ingress.*.ports.*.port: 80 } }
            text: A policy sees the port of the pod, which is 8080, and not that of the Service.
          - when: { objects: NetworkPolicy, where: { spec.ingress.0.from.0.podSelector.matchLabels.app: { exists: true, not: shop } } }
            text: 'There is a gate, but not for the shop. Its pods have the label `app: shop`.'
          - text: Add the lines at the end of the file. `ingress` lines up with `policyTypes`.
        solution:
          - write:
              policy.yaml: |
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata:
                  name: protect-stock
                spec:
                  podSelector:
                    matchLabels:
                      app: stock
                  policyTypes: [Ingress]
                  ingress:
                    - from:
                        - podSelector:
                            matchLabels:
                              app: shop
          - kubectl apply -f policy.yaml
    say: Customers see the stock again, and the blog stays out. Replies need no gate of their own.

  - name: A second policy
    edit: strict.yaml
    speed: 2
    prepare: [sleep 20]
    assumes: { intro: [shop, stock], say: [requests] }
    intro: A worried colleague has written another policy for the stock pods, in `strict.yaml`. It has no gate at all.
    question:
      ask: One policy lets the shop in. You add a second for the same pods, which allows nothing. Does the shop still get in?
      answers:
        - text: No, the stricter policy wins
          reply: A policy cannot forbid what another one allows. It can only add gates.
          happens: { reaches: 'http://stock', from: app=shop, count: 0 }
        - text: No, the newer policy wins
          reply: Policies have no order. They all apply at the same time.
          happens: { reaches: 'http://stock', from: app=shop, count: 0 }
        - text: Yes, one gate is enough
          right: true
          happens: { reaches: 'http://stock', from: app=shop }
      evidence: { text: 'Both policies apply, and the gate is still open.' }
    tasks:
      - text: Apply the file. Then compare the two policies with `kubectl describe networkpolicies`.
        until: [{ objects: NetworkPolicy/allow-nothing }, { any: [{ ran: kubectl describe, strict: true, contains: allow-nothing }, { ran: kubectl get, strict: true, contains: allow-nothing }] }]
        solution: [kubectl apply -f strict.yaml, kubectl describe networkpolicies]
    say: Policies add up. Many teams begin with one that allows nothing, and add one for each connection.
    sayIf: { objects: NetworkPolicy, count: 2.. }

  - name: A borrowed label
    speed: 2
    prepare:
      - kubectl delete networkpolicy allow-nothing --ignore-not-found
    prepareReason: The second policy changed nothing, so your colleague has taken it back.
    assumes: { intro: [shop, blog], say: [blog] }
    intro: The cook is still knocking. Think like him for a moment, and try a disguise.
    question:
      ask: 'A policy lets in pods with `app: shop`. You put that label on a running pod that was locked out. Does it get in?'
      answers:
        - text: Yes, within moments
          right: true
          happens: { reaches: 'http://stock', from: blog }
        - text: Only after a restart
          reply: Policies follow labels all the time, and not only when a pod starts.
          happens: { reaches: 'http://stock', from: blog, count: 0 }
        - text: No, it is not part of the shop's Deployment
          misconception: selects-deployments
          reply: A policy knows nothing of Deployments. It looks only at the label.
          happens: { reaches: 'http://stock', from: blog, count: 0 }
      evidence: { text: The gate opens for the blog. }
    tasks:
      - text: Get the pod `blog` past the gate. `kubectl label pod NAME KEY=VALUE --overwrite` changes a label.
        told: [blog]
        until:
          - { pods: blog, where: { metadata.labels.app: shop } }
          - { reaches: 'http://stock', from: blog }
          - { objects: NetworkPolicy }
        hints:
          - text: The gate opens for the label `app=shop`.
        solution: [kubectl label pod blog app=shop --overwrite]
    say: A policy trusts labels, so it matters who may change them. That is the subject of the next lesson.

  - name: 'Puzzle: the cook in disguise'
    edit: policy.yaml
    speed: 2
    prepare:
      - kubectl label pod blog app=shop by=cook --overwrite
      - kubectl delete networkpolicies --all
      - write:
          policy.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata:
              name: protect-stock
            spec:
              podSelector:
                matchLabels:
                  app: stock
              policyTypes: [Ingress]
              ingress:
                - from:
                    - podSelector:
                        matchLabels:
                          by: cook
      - kubectl apply -f policy.yaml
      - sleep 14
    prepareReason: That was the cook, while you were not looking.
    request: kubectl exec blog -- curl -sS -m 3 stock
    assumes: { intro: [shop, blog, requests] }
    intro: The cook has rebuilt your gate. His blog gets in, and your shop does not. "Send a request" tries the gate from his pod.
    cook:
      taunt: I am on the guest list, and you are not.
      defeat: It is cold out here.
    tasks:
      - text: Let the shop in, and keep the blog out. The blog has readers, so leave its pod as it is.
        told: [blog]
        until:
          - &unchanged { pods: blog, where: { metadata.labels.app: shop, metadata.labels.by: cook } }
          - { reaches: 'http://stock', from: track=stable }
          - { reaches: 'http://stock', from: blog, count: 0 }
          - *noStranger
          - { load: failing, of: users, count: 0 }
          - not: *hash
        hints:
          - when: *hash
            text: A gate for `pod-template-hash` lasts only until your next release, whose pods get another hash. Choose a label that stays.
          - when: { pods: blog, count: 0 }
            text: Your readers miss the blog, and the cook's gate is still open for his next pod. Turn back time.
            rewind: true
          - when: { not: *unchanged }
            text: Leave his labels alone, and turn back time. Can you build a gate that sees through this disguise?
            rewind: true
          - when: { objects: NetworkPolicy, where: { spec.podSelector.matchLabels.app: stock }, count: 0 }
            text: Now there is no wall around the stock, so everybody gets in. The cook thanks you.
          - when: [&his { objects: NetworkPolicy, where: { spec.ingress.*.from.*.podSelector.matchLabels.by: cook } }, { objects: NetworkPolicy, count: 2.. }]
            text: '"Build as many walls as you like!" laughs the cook. One more policy cannot close a gate that another has opened.'
          - when: { objects: NetworkPolicy, where: { spec.ingress.0.from: { length: 2.. } } }
            text: Each entry below `from` is a gate of its own, and the cook needs only one.
          - when: *onlyBlogIsOut
            text: The blog is out, but any other pod gets in. Select the pods to let in, rather than the pods to keep out.
          - when: [{ not: *his }, { objects: NetworkPolicy, where: { spec.ingress.*.from.*.podSelector.matchLabels.app: shop, spec.ingress.0.from.0.podSelector.matchLabels: { length: 1 } } }]
            text: 'Your customers are back, but the cook walks in with them, because he wears `app: shop` too. What do your pods have that his lacks?'
          - when: [{ reaches: 'http://stock', from: blog, count: 0 }, { reaches: 'http://stock', from: track=stable, count: 0 }]
            text: The cook is out, but so are your customers. A caller needs every label that the gate asks for.
          - text: Compare the pods with `kubectl get pods --show-labels`.
        solution:
          - write:
              policy.yaml: |
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata:
                  name: protect-stock
                spec:
                  podSelector:
                    matchLabels:
                      app: stock
                  policyTypes: [Ingress]
                  ingress:
                    - from:
                        - podSelector:
                            matchLabels:
                              app: shop
                              track: stable
          - kubectl apply -f policy.yaml
    say: The cook is out in the cold, at least until he copies that label too. On a real cluster, always test your walls, because some clusters ignore policies.
