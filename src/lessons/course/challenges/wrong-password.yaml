lesson: 2
revision: 3
title: The right password is wrong
description: The Secret looks correct, and the database disagrees.
topic: configuration
difficulty: hard
domains: [ckad/configuration, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  password: [tulip-42, maple-17, otter-88, comet-05, cedar-63]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: db, namespace: $ns }
    spec:
      replicas: 1
      selector: { matchLabels: { app: db } }
      template:
        metadata: { labels: { app: db } }
        spec:
          containers:
            - name: postgres
              image: postgres:17
              env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: db-admin, key: password } } }]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app, namespace: $ns }
    spec:
      replicas: 1
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: postgres:17
              command: [sh, -c, 'while true; do psql -h db -U postgres -c "select 1" > /dev/null && echo connected; sleep 3; done']
              env: [{ name: PGPASSWORD, valueFrom: { secretKeyRef: { name: $app-db, key: password } } }]
stops:
  - name: The right password is wrong
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl create secret generic db-admin --from-literal=password=$password
      - kubectl create secret generic $app-db --from-literal=password=$(echo -n $password | base64)
      - kubectl create service clusterip db --tcp=5432
      - apply: app.yaml
      - wait: { logs: app=$app, namespace: $ns, contains: authentication failed, count: 2.. }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The app `$app` in `$ns` cannot log in to its database. A colleague is sure that its Secret has the same password as `db-admin`, “properly encoded”. Leave the database as it is.
    goal:
      text: The app logs “connected”, with its own Secret
      until: { logs: app=$app, namespace: $ns, contains: connected }
      seconds: 1
      also:
        - { objects: Deployment/$app, namespace: $ns, where: { spec.template.spec.containers.0.env.PGPASSWORD.valueFrom.secretKeyRef.name: $app-db } }
        - { objects: Deployment/db, namespace: $ns, where: { spec.template.spec.containers.0.env: { length: 1 } } }
        - { succeeds: kubectl exec -n $ns deployment/$app -- printenv PGPASSWORD, contains: $password }
        - &kept
          objects: Deployment/$app
          namespace: $ns
          where:
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: postgres }
        - objects: Deployment/$app
          namespace: $ns
          where:
            spec.template.spec.containers.0.*.*: { contains: psql }
      unmet: The app connects, but it has to take the original password from the Secret `$app-db`, and the database has to stay as it was.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      symptom: kubectl logs deployment/$app --tail=1
      hints:
        - text: See what the app really gets, with `kubectl exec deployment/$app -- printenv PGPASSWORD`. Compare it with `kubectl get secrets -o yaml`.
          mark: 'password:'
        - text: '`kubectl create secret` and `stringData` encode a value for you. A value that you have already encoded ends up encoded twice. A container reads its variables only when it starts.'
        - text: Store the plain password, and restart the app.
      solution:
        - kubectl patch secret $app-db -p '{"stringData":{"password":"$password"}}'
        - kubectl rollout restart deployment $app
      cause:
        view: idea/config/Deployment/$ns/$app
        look: [value]
        commands:
          - { run: kubectl logs deployment/$app --tail=1, mark: authentication failed, text: 'The database is reached, and rejects the password.' }
          - { run: kubectl exec deployment/$app -- printenv PGPASSWORD, mark: '=', text: What the app gets is still base64. }
      wrongFixes:
        - text: A password in the Deployment can be read by everyone who may list Deployments.
          do: [kubectl set env deployment/$app PGPASSWORD=$password]
        - text: Correcting the Secret is not enough, because the running container keeps its old variables.
          do:
            - kubectl patch secret $app-db -p '{"stringData":{"password":"$password"}}'
    say: The password had been encoded twice. Base64 is only how the API stores bytes; it protects nothing.
