lesson: 2
revision: 4
title: A silent webhook stops the controllers
tagline: After Jetstack, 2019
description: A webhook checks every write, including the control plane's own. When its node dies, nobody is left to notice.
minutes: 5
parts: [apiserver, controller-manager]
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
              labelSelector: { matchLabels: { app: shop } }
          containers: [{ name: shop, image: 'orrery/shop:1.0' }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: policy }
    spec:
      selector: { matchLabels: { app: policy } }
      template:
        metadata: { labels: { app: policy } }
        spec:
          nodeSelector: { kubernetes.io/hostname: kind-worker }
          containers: [{ name: opa, image: 'openpolicyagent/opa:1.0.0', ports: [{ containerPort: 8443 }] }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: policy }
    spec: { selector: { app: policy }, ports: [{ port: 443, targetPort: 8443 }] }
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: policy }
    webhooks:
      - name: policy.example.com
        clientConfig: { service: { namespace: default, name: policy } }
        rules:
          - { operations: [CREATE, UPDATE], apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] }
        failurePolicy: Fail
        timeoutSeconds: 30
        sideEffects: None
        admissionReviewVersions: [v1]
stops:
  - name: A silent webhook stops the controllers
    prepare:
      - apply: setup.yaml
      - wait: [{ endpoints: shop, count: 3 }, { endpoints: policy, count: 1 }]
      - kubectl apply -f webhook.yaml
      - sleep 2
      - users: { to: Service/default/shop, via: '*', perSecond: 10, patienceMs: 1000 }
      - wait: { requests: answered, count: 100.. }
    view: idea/cluster
    edit: webhook.yaml
    intro: A policy webhook checks every object that is written. Its only pod runs on `kind-worker`, beside one of the shop's three pods. When a node dies, Kubernetes usually stops sending customers there within a minute.
    button: Cut the power of kind-worker
    do:
      - break: { kind: node-power-off, target: kind-worker }
    speed: 5
    outage:
      source:
        title: How a simple admission webhook lead to a cluster outage
        by: Jetstack, 2019
        url: https://blog.jetstack.io/blog/gke-webhook-outage/
      simplified: At Jetstack, an upgraded API server could not become healthy because of a webhook, and the cloud kept recreating the nodes. Here the webhook holds up another of the control plane's own writes, the renewal of its Leases.
      seconds: 120
      chain:
        - text: Writes wait for the webhook, so the controller manager loses its Lease and exits.
          when: { restarts: component=kube-controller-manager, namespace: kube-system }
        - text: After a minute, the dead node still counts as ready, and its pod as an endpoint.
          when: [{ requests: ended, count: 700.. }, { endpoints: shop, count: 3.. }]
        - text: A third of the customers keep failing, and nothing will repair that.
          when: [{ requests: ended, count: 1000.. }, { load: failing, count: 5.. }]
      fixes:
        - label: "Set `failurePolicy: Ignore`"
          do:
            - kubectl patch validatingwebhookconfiguration policy -p '{"webhooks":[{"name":"policy.example.com","failurePolicy":"Ignore"}]}'
          works: false
          text: The failure is ignored only after the timeout of 30 seconds. The controller manager has given up its Lease long before that.
        - label: Run six replicas of the shop
          do: [kubectl scale deployment shop --replicas=6, kubectl rollout status deployment shop]
          works: false
          text: Two of the six are now on the dead node. It takes a controller to remove them from the Service.
        - label: Check only pods and Deployments
          do:
            - kubectl patch validatingwebhookconfiguration policy --type=json -p '[{"op":"replace","path":"/webhooks/0/rules/0/resources","value":["pods","deployments"]}]'
          works: true
          text: Leases, nodes and endpoints no longer depend on the webhook, so the failures end after about 50 seconds. New pods are still refused until it is back.
          shows: { endpoints: shop, count: 2 }
        - label: Ignore failures, and wait only one second
          do:
            - kubectl patch validatingwebhookconfiguration policy -p '{"webhooks":[{"name":"policy.example.com","failurePolicy":"Ignore","timeoutSeconds":1}]}'
          works: true
          text: Every write is a second late, which is soon enough for a Lease. The price is that nothing is checked while the webhook is away.
          shows: { endpoints: shop, count: 2 }
    say: A webhook is in the path of every write that it matches. Match as little as you can, leave out the control plane's own objects, and keep the timeout short.
