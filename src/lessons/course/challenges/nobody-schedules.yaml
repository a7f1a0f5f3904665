lesson: 2
revision: 3
title: Pending, without a reason
description: New pods stay Pending, and have no events at all.
topic: cluster
difficulty: medium
domains: [cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
stops:
  - name: Pending, without a reason
    prepare:
      - "ssh kind-control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/"
      - "sleep 5"
      - "kubectl create deployment $app --image=nginx:1.27 --replicas=2"
      - "sleep 3"
    view: idea/cluster
    show: [workers, workloads]
    assumes: { say: [placement] }
    intro: "A colleague has tidied up the control-plane node. Since then, the pods of `$app` stay Pending."
    goal:
      text: Both pods are ready
      until: { pods: app=$app, are: ready, count: 2.. }
      seconds: 1
      also:
        - { running: scheduler }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
      unmet: The pods run, but the cluster has to find a node for any new pod by itself.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: "Run `kubectl get pods -n kube-system`. Which part of the control plane is missing?"
        - text: "The scheduler is a static pod. The kubelet runs it only while its manifest is in `/etc/kubernetes/manifests`."
        - text: "Run `ssh kind-control-plane`, find the manifest in `/etc/kubernetes`, and move it back."
      solution:
        - "ssh kind-control-plane mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/"
      cause:
        view: idea/cluster
        look: [scheduler]
        commands:
          - run: "ssh kind-control-plane ls /etc/kubernetes"
            mark: "kube-scheduler.yaml"
            text: The scheduler’s manifest is outside the directory that the kubelet watches.
      wrongFixes:
        - text: New pods need a scheduler too.
          do:
            - "kubectl delete pods -l app=$app"
    say: "No scheduler was running, so nothing reported a failure. If a Pending pod has no events, no scheduler has looked at it."
