lesson: 2
revision: 3
title: No pod can be created
description: Running pods are fine, but no new pod starts.
topic: cluster
difficulty: hard
domains: [cka/troubleshooting, cka/architecture, ckad/configuration]
cluster:
  version: '1.36'
  knownImagesOnly: true
  images:
    example/policy-check: { inherit: true }
    example/image-check: { inherit: true }
    example/label-check: { inherit: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  checker: [policy-check, image-check, label-check]
  home: [policy, compliance, guard]
files:
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: { name: $checker }
    webhooks:
      - name: $checker.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Fail
        clientConfig: { service: { namespace: $home, name: $checker } }
        rules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
stops:
  - name: No pod can be created
    prepare:
      - kubectl create namespace $home
      - kubectl create deployment $checker -n $home --image=example/$checker:1.0
      - kubectl expose deployment $checker -n $home --port=443
      - wait: { endpoints: $checker, namespace: $home }
      - apply: webhook.yaml
      - kubectl scale deployment $checker -n $home --replicas=0
      - wait: { endpoints: $checker, namespace: $home, count: 0 }
      - sleep 3
      - kubectl scale deployment $checker -n $home --replicas=1
      - kubectl create deployment $app --image=nginx:1.27 --replicas=2
      - wait: { objects: Deployment/$app, where: { status.conditions.ReplicaFailure.status: true } }
      - sleep 3
    view: idea/replicas/Deployment/default/$app
    intro: The new Deployment `$app` gets no pods, and neither does anything else. The company requires that no pod of an app is created without being checked. Make sure that this outage cannot happen again.
    goal:
      text: Both pods ready, and the check still enforced
      until: { pods: app=$app, are: ready, count: 2.. }
      seconds: 1
      also:
        - { endpoints: $checker, namespace: $home }
        - { objects: ValidatingWebhookConfiguration/$checker, where: { webhooks.0.failurePolicy: Fail } }
        - any:
            - { objects: ValidatingWebhookConfiguration/$checker, where: { webhooks.0.namespaceSelector: { length: 1.. } } }
            - { objects: ValidatingWebhookConfiguration/$checker, where: { webhooks.0.objectSelector: { length: 1.. } } }
            - { objects: ValidatingWebhookConfiguration/$checker, where: { webhooks.0.matchConditions: '*' } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
        - succeeds: kubectl delete service $checker -n $home; sleep 2; kubectl run unchecked -n default --image=nginx -l app=$app 2>&1 | grep 'failed calling webhook'
      unmet: The pods run, but the webhook has to run too, keep the failure policy Fail, and exempt its own pods but not those of `$app`.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl events -A --types=Warning`. Who else cannot create a pod?
          mark: failed calling webhook
        - text: The API server asks the webhook about every new pod, including the webhook’s own. Once that pod is gone, it can never come back, unless its namespace is exempt.
        - text: Exempt the webhook’s namespace. The ReplicaSets retry with a growing delay, so restart the Deployments if you do not want to wait.
      solution:
        - kubectl patch validatingwebhookconfiguration $checker --type=json -p '[{"op":"add","path":"/webhooks/0/namespaceSelector","value":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["$home"]}]}}]'
        - kubectl rollout restart deployment $checker -n $home && kubectl rollout status deployment $checker -n $home
        - kubectl rollout restart deployment $app
      cause:
        view: apps
        look: [Deployment/$home/$checker]
        commands:
          - { run: 'kubectl events --types=Warning | tail -1', mark: failed calling webhook, text: The API server cannot reach a webhook. }
          - { run: 'kubectl events -n $home --types=Warning | tail -1', mark: failed calling webhook, text: The webhook’s own pod is rejected for the same reason. }
      wrongFixes:
        - text: Deleting the webhook’s configuration ends the outage, but also turns off all checks.
          do: [kubectl delete validatingwebhookconfiguration $checker]
        - text: With `failurePolicy` Ignore, pods get in unchecked whenever the webhook is down.
          do:
            - kubectl patch validatingwebhookconfiguration $checker --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
    say: The webhook had to approve its own pod, and was not there to do it. A webhook for pods should always exempt its own namespace.
