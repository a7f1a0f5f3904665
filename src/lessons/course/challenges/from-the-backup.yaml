lesson: 2
revision: 3
title: Back from the backup
description: A namespace was deleted, and only a snapshot of etcd still has it.
topic: cluster
difficulty: hard
domains: [cka/architecture, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  code: 1000..9999
stops:
  - name: Back from the backup
    prepare:
      - "kubectl create namespace $ns"
      - "kubectl create deployment $app -n $ns --image=nginx:1.27"
      - "kubectl create configmap licence -n $ns --from-literal=code=$code"
      - wait: { pods: app=$app, namespace: $ns, are: ready }
      - "ssh kind-control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db'"
      - "kubectl delete namespace $ns"
    view: idea/cluster
    show: [kubectl, apiserver, etcd, workers]
    intro: "Somebody has deleted the namespace `$ns`, and nobody has its manifests. Last night’s snapshot of etcd is in `/opt/backup.db` on `kind-control-plane`."
    goal:
      text: $ns is back, with its ConfigMap
      until: { objects: ConfigMap/licence, namespace: $ns, where: { data.code: '$code' } }
      seconds: 1
      also:
        - { objects: Deployment/$app, namespace: $ns }
      unmet: The ConfigMap is back, but the rest of the namespace is not.
      lasts: false
      symptom: kubectl get configmap licence -n $ns
      hints:
        - text: "On `kind-control-plane`, `etcdutl snapshot restore` writes a snapshot into a new data directory."
        - text: "etcd goes on using its old directory until its manifest names the new one."
        - text: "In `/etc/kubernetes/manifests/etcd.yaml`, change the `hostPath` of the volume `etcd-data`."
      solution:
        - "ssh kind-control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored"
        - "ssh kind-control-plane \"sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml\""
      cause:
        view: idea/cluster
        look: [etcd]
        commands:
          - run: "ssh kind-control-plane etcdutl snapshot status /opt/backup.db -w table"
            mark: "REVISION"
            text: The snapshot holds the whole cluster as it was at this revision.
      wrongFixes:
        - text: Restoring only writes a directory. etcd does not use it yet.
          do:
            - "ssh kind-control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored"
    say: "A restore takes the whole cluster back, not only one namespace. Everything that was changed after the snapshot is lost."
