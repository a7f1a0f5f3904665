lesson: 2
revision: 4
title: A webhook blocks the recovery
tagline: After Heureka, 2022
description: Every new pod needs the approval of a webhook, which is a pod too.
minutes: 4
parts: [apiserver, controller-manager]
cluster:
  version: '1.36'
  workers: 2
  knownImagesOnly: true
  images:
    example/guard: { inherit: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], answerCpuMs: 20 }'
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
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
              image: shop:1
              resources: { requests: { cpu: 500m }, limits: { cpu: 500m } }
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: guard }
    webhooks:
      - name: guard.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Fail
        timeoutSeconds: 2
        clientConfig: { service: { namespace: policy, name: guard } }
        rules:
          - { apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }
stops:
  - name: A webhook blocks the recovery
    prepare:
      - kubectl cordon kind-worker2
      - kubectl create namespace policy
      - kubectl create deployment guard -n policy --image=example/guard:1.0
      - kubectl expose deployment guard -n policy --port=443
      - apply: setup.yaml
      - apply: shop.yaml
      - wait: [{ endpoints: guard, namespace: policy }, { endpoints: shop, count: 3 }]
      - apply: webhook.yaml
      - sleep 2
      - users: { to: Service/default/shop, from: '*', via: '*', perSecond: 10 }
      - wait: { requests: answered, count: 100.. }
    view: idea/load/Deployment/default/shop
    edit: webhook.yaml
    intro: Your cluster runs on a cheap spot machine, which the cloud may swap for another at any time. That is fine, because Kubernetes replaces the pods. For security, a webhook named `guard` has to approve each new pod.
    button: Let the cloud swap the machine
    do:
      - break: { kind: node-power-off, target: kind-worker }
      - kubectl uncordon kind-worker2; kubectl taint node kind-worker spot=reclaimed:NoExecute
    speed: 2
    outage:
      source:
        title: Dealing with a Google Kubernetes Engine Cluster Outage
        by: Heureka, 2022
        url: https://heurekadevs.com/dealing-with-a-google-kubernetes-engine-cluster-outage
      simplified: At Heureka, a misconfigured OPA Gatekeeper webhook kept a staging cluster down after its preemptible nodes had gone. The details differ. Here the webhook checks only pods, and one spot machine stands for a node pool.
      seconds: 45
      chain:
        - text: The old machine takes all pods with it, the webhook's too.
          when: [{ endpoints: shop, count: 0 }, { pods: app=guard, namespace: policy, are: leaving }]
        - text: The API server cannot reach the webhook, so it refuses the shop's new pods.
          when: { objects: Event, where: { reason: FailedCreate, message: { contains: failed calling webhook } } }
        - text: It refuses the webhook's own new pod too, again and again.
          when: { objects: Event, namespace: policy, where: { reason: FailedCreate, count: { atLeast: 4 } } }
        - text: Half a minute later the new machine is still empty, and the shop is still down.
          when: { requests: unanswered, count: 300.. }
      also:
        - objects: ValidatingWebhookConfiguration/guard
          where: { webhooks.0.failurePolicy: Fail, webhooks.0.rules.0.resources: { contains: pods } }
      unmet: Pods can now get into the cluster without being checked.
      fixes:
        - label: Run three replicas of the webhook
          do:
            - kubectl scale deployment guard -n policy --replicas=3
            - kubectl rollout status deployment guard -n policy
          works: false
          text: More replicas help only as long as one survives. These all run on the machine that goes away.
          shows: { pods: app=guard, namespace: policy, count: 0 }
        - label: Let pods pass when the webhook fails
          do:
            - kubectl patch validatingwebhookconfiguration guard -p '{"webhooks":[{"name":"guard.example.com","failurePolicy":"Ignore"}]}'
          works: false
          text: "With `failurePolicy: Ignore` the shop comes back, but nobody has checked its pods. That is acceptable only for a webhook whose rules are advisory."
          shows: { endpoints: shop, count: 3 }
        - label: Exempt the webhook's own namespace
          do:
            - kubectl patch validatingwebhookconfiguration guard -p '{"webhooks":[{"name":"guard.example.com","namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["policy","kube-system"]}]}}]}'
          works: true
          text: The webhook comes back first, and then approves the shop's pods. The lost machine still costs some seconds, but the cluster heals itself.
          shows: [{ endpoints: shop, count: 3 }, { endpoints: guard, namespace: policy }]
    say: Nothing that a webhook needs in order to start may depend on that webhook.
