lesson: 2
revision: 3
title: Hardened to a halt
description: Since the security review, the app exits at once.
topic: security
difficulty: medium
domains: [ckad/configuration, ckad/design]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [thumbnails, invoices, exports, reports]
  directory: [/tmp, /var/tmp, /home]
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
          terminationGracePeriodSeconds: 1
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -ec, 'date > $directory/$app.lock; echo started; sleep infinity']
              securityContext: { readOnlyRootFilesystem: true }
stops:
  - name: Hardened to a halt
    prepare:
      - apply: app.yaml
      - wait: { restarts: app=$app, count: 4.. }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The containers of `$app` were hardened yesterday, and have been crashing since. The hardening has to stay.
    goal:
      text: Both pods keep running, still hardened
      until: { pods: app=$app, are: ready, count: 2.. }
      also:
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: busybox }
        - objects: Deployment/$app
          where:
            spec.template.spec.containers.0.securityContext.readOnlyRootFilesystem: true
            spec.template.spec.containers.0.securityContext.privileged: { not: true }
            spec.template.spec.volumes.*.hostPath: { exists: false }
        - &writes { file: $directory/$app.lock, in: app=$app, count: 2.. }
      unmet: The pods run, but their root file system has to stay read-only, and they must get no access to the node.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
        - when: { not: *writes }
          text: The pods run, but the app no longer writes its file `$directory/$app.lock`.
      hints:
        - text: Run `kubectl logs deployment/$app`.
          mark: Read-only
        - text: '`readOnlyRootFilesystem` covers the files of the image, but not volumes. An emptyDir gives a container one directory to write to.'
        - text: Mount an emptyDir at `$directory`.
      solution:
        - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"volumes":[{"name":"scratch","emptyDir":{}}],"containers":[{"name":"app","volumeMounts":[{"name":"scratch","mountPath":"$directory"}]}]}}}}'
      cause:
        view: idea/pod/Deployment/default/$app
        look: [failure/cause]
        commands:
          - { run: kubectl logs deployment/$app, mark: Read-only file system, text: The app cannot create a file. }
          - { run: 'kubectl get deployment $app -o yaml | grep -B1 " readOnly"', mark: readOnlyRootFilesystem, text: All files of the image are read-only. }
      wrongFixes:
        - text: Turning the setting off lets an intruder change the programs in the container.
          do:
            - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","securityContext":{"readOnlyRootFilesystem":false}}]}}}}'
        - text: Even root cannot write to a read-only file system.
          do:
            - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":0}}}}}'
    say: The app needed one directory to write to. An emptyDir provides it, and the rest stays read-only.
