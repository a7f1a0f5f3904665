lesson: 2
revision: 3
title: Back up and restore etcd
description: You save a snapshot of etcd, change the cluster, and take it back to the snapshot.
minutes: 5
parts: [etcd, apiserver, kubelet]
learned:
  - Save a snapshot of etcd.
  - Take a cluster back to a snapshot.
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
stops:
  - name: A snapshot
    view: machines
    show: [kubectl, etcd, workers, kubelet]
    choices: { files: 'kind-control-plane:/opt/backup.db,/var/lib/restored' }
    prepare:
      - kubectl create deployment old --image=nginx:1.27
      - wait: { pods: app=old, are: ready }
    intro: Every object of the cluster is in etcd, so a snapshot of etcd backs up all of them. etcd answers only clients that show a certificate.
    do:
      - ssh kind-control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db'
      - kubectl delete deployment old; kubectl create deployment new --image=nginx:1.27
    until: [{ pods: app=new, are: ready }, { pods: app=old, count: 0 }]
    say: The snapshot has the Deployment `old`. After saving it, we deleted `old` and created `new`.

  - name: Restore the snapshot
    choices: { files: 'kind-control-plane:/opt/backup.db,/var/lib/restored' }
    intro: '`etcdutl snapshot restore` unpacks a snapshot into a data directory.'
    question:
      ask: We restore the snapshot into `/var/lib/restored`. Which Deployments does the cluster have then?
      answers:
        - text: Only `new`
          right: true
          happens: [{ objects: Deployment/new }, { objects: Deployment/old, count: 0 }]
        - text: Only `old`
          reply: The snapshot is unpacked, but etcd does not know of the new directory yet.
          happens: { objects: Deployment/new, count: 0 }
        - text: Both of them
          reply: A restore never merges. etcd has either the old data or the new.
          happens: [{ objects: Deployment/new }, { objects: Deployment/old }]
      evidence: { text: etcd still serves the data that it had., mark: new, look: [etcd] }
    do:
      - ssh kind-control-plane etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored
      - kubectl get deployments
    until: { output: READY }
    say: The command only wrote files. etcd goes on using the directory that its manifest names.

  - name: Switch etcd over
    choices: { files: 'kind-control-plane:/opt/backup.db,/var/lib/restored' }
    intro: etcd is a static pod. When its manifest changes, the kubelet starts it again.
    question:
      ask: We point etcd's manifest at the restored directory. What happens to the running container of `new`?
      answers:
        - text: It keeps running beside `old`
          reply: Its pod is not in the snapshot, so nothing says that it should run.
          happens: [{ containers: app=new }, { pods: app=old }]
        - text: Its kubelet stops it
          right: true
          happens: { pods: app=new, count: 0 }
        - text: Its kubelet adds its pod to etcd again
          reply: A kubelet makes its node match the API server, and not the other way round.
          happens: { pods: app=new }
      evidence: { text: Only the pod from the snapshot is there., mark: old-, look: [workers] }
    do:
      - >-
        ssh kind-control-plane "sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml"
      - sleep 60; kubectl get pods
    until: [{ pods: app=old, are: ready }, { output: RESTARTS }]
    say: The whole cluster went back to the snapshot. The kubelets stopped the pod that etcd no longer has, and started the one that is back.
