lesson: 2
revision: 3
title: Secure, and silent
description: Requests are not refused. They just vanish.
topic: services
difficulty: medium
domains: [ckad/networking, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  caller: [front, checkout, portal, gateway]
  label: [access, client-of, may-call]
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: $app }
    spec:
      podSelector: { matchLabels: { app: $app } }
      ingress: [{ from: [{ podSelector: { matchLabels: { $label: $app } } }] }]
stops:
  - name: Secure, and silent
    prepare:
      - kubectl run stranger --image=busybox:1.36 -- sleep infinity
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.27
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - kubectl run $caller --image=busybox:1.36 --labels=app=$caller -- sleep infinity
      - wait: [{ rules: $app, count: 3 }, { pods: $caller, are: ready }]
      - users: { from: Pod/default/$caller, to: Service/default/$app, perSecond: 5 }
      - wait: [{ requests: answered, count: 25.. }, { pods: stranger, are: ready }]
      - apply: policy.yaml
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [$caller] }
    intro: Since the security review, calls from the pod `$caller` to `$app` time out. Other pods, such as `stranger`, have to stay locked out.
    goal:
      text: All requests answered for 10 s, other pods locked out
      seconds: 10
      also:
        - { objects: NetworkPolicy, where: { spec.policyTypes: { contains: Ingress } } }
        - { not: { connects: Service/default/$app, from: stranger, count: 1.. } }
        - { pods: stranger, are: ready }
        - { connects: Service/default/$app, from: newcomer, count: 0 }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but a policy has to keep other pods away from `$app`, and `stranger` has to keep running.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl get networkpolicy $app -o yaml`. Who is let in?
          mark: $label
        - text: Once a NetworkPolicy selects a pod, only what some policy allows gets in. Everything else is silently dropped.
        - text: Give the caller the label that the policy asks for.
      solution:
        - kubectl label pod $caller $label=$app
      cause:
        view: idea/reach/Deployment/default/$app
        look: ['NetworkPolicy/*']
        commands:
          - { run: 'kubectl describe networkpolicy $app | grep -A6 Spec', mark: $label=$app, text: The policy lets in only pods with this label. }
          - { run: kubectl get pod $caller --show-labels, mark: app=$caller, text: The caller does not have it. }
      wrongFixes:
        - text: Deleting the policy opens the app to every pod.
          do: [kubectl delete networkpolicy $app]
        - text: An empty rule keeps the policy, but allows everything.
          do:
            - kubectl patch networkpolicy $app --type=merge -p '{"spec":{"ingress":[{}]}}'
    say: The policy only let in pods with a label that `$caller` lacked. “Refused” usually means that nothing listens; a timeout often means that packets are dropped.
