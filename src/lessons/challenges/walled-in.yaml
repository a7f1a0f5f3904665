lesson: 1
title: Secure, and silent
description: Requests are not refused. They just vanish.
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: shop }
    spec:
      podSelector: { matchLabels: { app: shop } }
      ingress: [{ from: [{ podSelector: { matchLabels: { access: shop } } }] }]
stops:
  - name: Secure, and silent
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - kubectl run front --image=busybox:1.36 --labels=app=front -- sleep infinity
      - wait: [{ rules: shop, count: 3 }, { pods: front, are: ready }]
      - users: { from: Pod/default/front, to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - apply: policy.yaml
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: Since the security review, calls from the pod front to the shop time out. The new protection has to stay.
    goal:
      text: All answered for 10 s, policy in place
      seconds: 10
      also: { objects: NetworkPolicy/shop }
      unmet: Requests are answered, but the NetworkPolicy shop is gone. Bring it back, or start again.
      hints:
        - text: Run `kubectl get networkpolicy shop -o yaml`. Who is let in?
          mark: 'access'
        - text: Once a NetworkPolicy selects a pod, only what some policy allows gets in. Everything else is silently dropped.
        - text: Give the caller the label that the policy asks for.
      solution:
        - kubectl label pod front access=shop
    say: The policy only let in pods with a label that front lacked. “Refused” means that nothing listens; a timeout often means that packets are dropped.
