lesson: 2
revision: 3
title: The sidecar sees nothing
description: Both containers run, and no log line gets out.
topic: pods
difficulty: medium
domains: [ckad/design, ckad/observability]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  directory: [/var/log/app, /logs, /srv/log]
  scratch: [scratch, buffer, spool]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 1
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'while true; do echo "order received" >> $directory/orders.log; sleep 2; done']
              volumeMounts: [{ name: logs, mountPath: $directory }]
            - name: shipper
              image: busybox:1.36
              command: [sh, -c, 'touch /input/orders.log; tail -f /input/orders.log']
              volumeMounts: [{ name: $scratch, mountPath: /input }]
          volumes:
            - { name: logs, emptyDir: {} }
            - { name: $scratch, emptyDir: {} }
stops:
  - name: The sidecar sees nothing
    prepare:
      - apply: app.yaml
      - wait: { pods: app=$app, are: ready }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The container `app` of `$app` writes its orders to a file, and the container `shipper` should print them. Its log stays empty.
    goal:
      text: The orders appear in the log of shipper
      until: { logs: app=$app, container: shipper, contains: order received }
      also:
        - { file: $directory/orders.log, in: app=$app, container: app, contains: order received }
        - { objects: Deployment/$app, where: { spec.template.spec.*.shipper.*.*: { contains: .log } } }
      unmet: The sidecar prints orders, but the app has to keep writing them to `$directory/orders.log`. The sidecar has to read them from that file.
      symptom: kubectl logs deployment/$app -c shipper --tail=2
      hints:
        - text: Run `kubectl describe deployment $app`, and compare the mounts of the two containers.
          mark: ' from '
        - text: Containers of a pod share files only through a volume that both of them mount. The paths may differ, but the volume has to be the same.
        - text: Mount the app’s volume in the sidecar.
      solution:
        - kubectl patch deployment $app --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/1/volumeMounts/0/name","value":"logs"}]'
      cause:
        view: idea/pod/Deployment/default/$app
        look: [volume]
        commands:
          - { run: kubectl exec deployment/$app -c shipper -- wc -l /input/orders.log, mark: '0 ', text: The sidecar’s file is empty. }
          - { run: 'kubectl describe deployment $app | grep -A1 Mounts', mark: ' from ', text: The two containers mount different volumes. }
      wrongFixes:
        - text: Using the same path in both containers does not help while the volumes differ.
          do:
            - kubectl get deployment $app -o yaml | sed 's|/input|$directory|g' | kubectl replace -f -
        - text: Restarting the pod gives it two new, separate directories.
          do: [kubectl rollout restart deployment $app]
    say: Each container had an emptyDir of its own. What they share is decided by the volume’s name, not by the path.
