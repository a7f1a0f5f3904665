lesson: 2
revision: 3
title: It never ran at all
description: The containers fail, and there is no log to read.
topic: pods
difficulty: easy
domains: [ckad/design, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [greeter, banner, notice, motd]
  word: [welcome, open, hello, soon]
  port: 5000..5999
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
            - name: echo
              image: hashicorp/http-echo:1.0
              command: ['-text=$word', '-listen=:$port']
              ports: [{ containerPort: $port }]
stops:
  - name: It never ran at all
    prepare:
      - apply: app.yaml
      - kubectl expose deployment $app --type=NodePort --port=80 --target-port=$port
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: [{ restarts: app=$app, count: 2.. }, { requests: unanswered, count: 40.. }]
    view: idea/cluster
    show: [workers, users, services]
    intro: On a laptop, `docker run hashicorp/http-echo:1.0 -text=$word -listen=:$port` works. The Deployment `$app` is meant to do the same.
    goal:
      text: All requests answered with “$word” for 10 s
      also:
        - { reaches: Service/default/$app, contains: $word }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: http-echo }
      unmet: Requests are answered, but the answer has to be “$word”.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe pods --show-events`. What did the runtime try to start?
          mark: executable file not found
        - text: '`command` replaces the image’s ENTRYPOINT. What follows the image in `docker run` belongs in `args`.'
        - text: Rename `command` to `args`, with `kubectl edit deployment $app` or with a single command.
      solution:
        - kubectl patch deployment $app --type=json -p '[{"op":"move","from":"/spec/template/spec/containers/0/command","path":"/spec/template/spec/containers/0/args"}]'
      cause:
        view: idea/pod/Deployment/default/$app
        look: [failure/cause]
        commands:
          - { run: 'kubectl events --types=Warning | grep -m1 Failed', mark: executable file not found, text: The runtime took the first flag for the name of a program. }
          - { run: 'kubectl describe deployment $app | grep -A2 Command', mark: -text=, text: The flags are where the program’s name should be. }
      wrongFixes:
        - text: Removing `command` also removes the flags, so the server does not listen on port $port.
          do:
            - kubectl patch deployment $app --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/command"}]'
        - text: Another tag of the image is started with the same wrong command.
          do: [kubectl set image deployment/$app echo=hashicorp/http-echo:latest]
    say: The flags had replaced the program. In a pod, `command` is Docker’s ENTRYPOINT and `args` is its CMD.
