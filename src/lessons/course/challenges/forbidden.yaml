lesson: 2
revision: 3
title: Forbidden, despite the Role
description: The Role, the binding and the account all exist.
topic: security
difficulty: medium
domains: [ckad/configuration, cka/architecture]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  account: [watcher, reporter, dashboard, auditor]
  ns: [retail, billing, media, support, research]
  resource: [pods, services, configmaps]
stops:
  - name: Forbidden, despite the Role
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl create serviceaccount $account
      - kubectl create role reader --verb=get,list,watch --resource=$resource
      - kubectl create rolebinding $account --role=reader --serviceaccount=default:$account
      - kubectl create deployment $account --image=busybox:1.36 -- sleep infinity
      - kubectl set serviceaccount deployment $account $account
      - kubectl rollout status deployment $account
    view: idea/cluster
    show: [workers]
    assumes: { say: [$account] }
    intro: The ServiceAccount `$account` in `$ns` should be able to read the $resource of its namespace, and nothing more. The API server answers it with 403.
    goal:
      text: $account may list $resource, and no more
      until: { can: list $resource, as: 'system:serviceaccount:$ns:$account', namespace: $ns }
      seconds: 1
      also:
        - { can: list $resource, as: 'system:serviceaccount:$ns:$account', count: 0 }
        - { can: list $resource, as: 'system:serviceaccount:$ns:default', namespace: $ns, count: 0 }
        - { canBeyond: 'get,list,watch $resource', as: 'system:serviceaccount:$ns:$account', namespace: $ns, count: 0 }
        - { objects: ClusterRoleBinding, are: new, count: 0 }
      unmet: The account may list $resource, but it, or another account, may now do more than it needs.
      symptom: kubectl auth can-i list $resource --as=system:serviceaccount:$ns:$account
      hints:
        - text: Test with `kubectl auth can-i list $resource --as=system:serviceaccount:$ns:$account`, and read `kubectl describe rolebinding $account`.
          mark: ServiceAccount
        - text: A ServiceAccount is identified by its name and its namespace. Nothing checks that the subject of a binding exists.
        - text: Correct the namespace of the subject.
      solution:
        - kubectl patch rolebinding $account --type=json -p '[{"op":"replace","path":"/subjects/0/namespace","value":"$ns"}]'
      cause:
        view: idea/access/ServiceAccount/$ns/$account
        look: [chain/0]
        commands:
          - { run: 'kubectl get $resource --as=system:serviceaccount:$ns:$account', mark: Forbidden, text: The error names the account in full. }
          - { run: kubectl get rolebindings -o wide, mark: default/$account, text: The binding is for an account in another namespace. }
      wrongFixes:
        - text: '`cluster-admin` ends every 403, and gives the whole cluster to whoever gets into the pod.'
          do: ['kubectl create clusterrolebinding $account --clusterrole=cluster-admin --serviceaccount=$ns:$account']
        - text: Binding the Role to all service accounts gives the permission to every pod.
          do: ['kubectl create rolebinding all --role=reader --group=system:serviceaccounts']
    say: The binding was for the account `default/$account`, which does not exist. `kubectl auth can-i --as` tests a permission without running anything.
