lesson: 2
revision: 3
title: Where did the home page go?
description: One file was added, and the others disappeared.
topic: configuration
difficulty: medium
domains: [ckad/configuration, ckad/design]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  page: [robots.txt, terms.txt, contact.txt]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - name: web
              image: nginx:1.27
              volumeMounts: [{ name: extra, mountPath: /usr/share/nginx/html }]
          volumes: [{ name: extra, configMap: { name: extra } }]
stops:
  - name: Where did the home page go?
    prepare:
      - kubectl create configmap extra --from-literal=$page='Updated for 2026'
      - apply: app.yaml
      - kubectl expose deployment $app --type=NodePort --port=80
      - wait: { rules: $app, count: 2 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - sleep 3
    view: idea/cluster
    show: [workers, users, services]
    intro: A ConfigMap adds `/$page` to the web server `$app`. That works, but the image’s own home page now answers with 403.
    goal:
      text: The image’s home page is back, beside /$page
      until: [{ endpoints: $app }, { reaches: Service/default/$app, contains: Welcome to nginx }]
      seconds: 1
      also:
        - { reaches: Service/default/$app/$page, contains: Updated for 2026 }
        - { objects: ConfigMap/extra, where: { data.index.html: { exists: false } } }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
      unmet: A home page is back, but it has to come from the image, and `/$page` from the ConfigMap.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl exec deployment/$app -- ls /usr/share/nginx/html`.
          mark: $page
        - text: A volume hides whatever the image has in that directory. With `subPath`, a single file of the volume is mounted instead.
        - text: Mount only the one file.
      solution:
        - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0","value":{"name":"extra","mountPath":"/usr/share/nginx/html/$page","subPath":"$page"}}]'
      cause:
        view: apps
        look: [ConfigMap/default/extra, Deployment/default/$app]
        commands:
          - { run: kubectl exec deployment/$app -- ls /usr/share/nginx/html, mark: $page, text: 'The directory holds the ConfigMap’s file, and no `index.html`.' }
          - { run: 'kubectl describe deployment $app | grep -A1 Mounts', mark: from extra, text: The volume is mounted over the whole directory. }
      wrongFixes:
        - text: Removing the mount brings the home page back and loses the new file.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/volumeMounts"}]'
        - text: Using the file’s path as `mountPath` without `subPath` creates a directory of that name.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/usr/share/nginx/html/$page"}]'
    say: The volume covered the directory. `subPath` mounts a single file, but that file is not updated when the ConfigMap changes.
