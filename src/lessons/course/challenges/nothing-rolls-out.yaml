lesson: 2
revision: 3
title: The release that never arrives
description: The Deployment has the new image, and the pods have the old one.
topic: workloads
difficulty: easy
domains: [ckad/deployment, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  release: [{ old: '1.26', new: '1.27' }, { old: '1.27', new: '1.28' }, { old: '1.25', new: '1.28' }]
stops:
  - name: The release that never arrives
    prepare:
      - kubectl create deployment $app --image=nginx:$old --replicas=3
      - wait: { pods: app=$app, are: ready, count: 3 }
      - kubectl rollout pause deployment $app
      - kubectl set image deployment/$app nginx=nginx:$new
    view: idea/cluster
    show: [workers, versions]
    intro: The pipeline set the image of `$app` to `nginx:$new` and reported success. Every pod still runs `nginx:$old`.
    goal:
      text: Three ready pods with nginx:$new, and no old one
      until:
        - { pods: app=$app, are: ready, count: 3.., where: { spec.containers.0.image: 'nginx:$new' } }
        - { pods: app=$app, count: 0, where: { spec.containers.0.image: 'nginx:$old' } }
      also:
        - objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: 'nginx:$new' }
            spec.paused: { not: true }
      unmet: These pods have the new image, but the Deployment itself has to roll it out to three replicas.
      symptom: kubectl get pods -o custom-columns=IMAGE:.spec.containers[0].image
      hints:
        - text: Run `kubectl describe deployment $app`, and read its conditions.
          mark: Paused
        - text: A paused Deployment stores changes to its template, but creates no ReplicaSet for them.
        - text: Resume the rollout.
      solution:
        - kubectl rollout resume deployment $app
      cause:
        view: idea/rollout/Deployment/default/$app
        look: [deployment]
        commands:
          - { run: kubectl get replicasets -o wide, mark: 'nginx:$old', text: There is no ReplicaSet for the new image. }
          - { run: 'kubectl describe deployment $app | grep -A4 Conditions', mark: DeploymentPaused, text: The rollout is paused. }
      wrongFixes:
        - text: Deleted pods are replaced by the old ReplicaSet, with the old image.
          do: [kubectl delete pods --all]
        - text: Changing the image of the pods themselves lasts only until one of them is replaced.
          do: ['kubectl set image pods --all nginx=nginx:$new']
    say: Somebody had paused the rollout. `kubectl set image` only changes the desired state; `kubectl rollout status` tells you whether it was reached.
