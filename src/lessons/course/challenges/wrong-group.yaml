lesson: 2
revision: 3
title: May scale, but cannot
description: A Role lists the right resources, and scaling is still forbidden.
topic: security
difficulty: hard
domains: [cka/architecture, ckad/configuration]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  user: [ana, bo, chidi, dara, emil]
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: on-call
      namespace: $ns
    rules:
      - apiGroups: ['']
        resources: [deployments]
        verbs: [get, list]
      - apiGroups: ['']
        resources: [deployments/scale]
        verbs: [get, update]
stops:
  - name: May scale, but cannot
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl create deployment $app --image=nginx:1.27
      - kubectl apply -f role.yaml
      - kubectl create rolebinding on-call --role=on-call --user=$user
      - wait: { pods: app=$app, namespace: $ns, are: ready }
      - sleep 3
    view: idea/cluster
    show: [workers]
    intro: The user `$user` is on call, and must be able to run `kubectl scale deployment $app --replicas=3` in `$ns`, but not to change anything else in the Deployment. The Role comes from `role.yaml`.
    goal:
      text: $user can scale $app, and cannot edit it
      until: { succeeds: kubectl scale deployment $app -n $ns --replicas=3 --as=$user }
      seconds: 1
      also:
        - { can: patch deployments/$app, as: $user, namespace: $ns, count: 0 }
        - { can: update deployments/$app, as: $user, namespace: $ns, count: 0 }
        - { can: delete deployments/$app, as: $user, namespace: $ns, count: 0 }
      unmet: Scaling works, but `$user` may now also change or delete the Deployment.
      symptom: kubectl scale deployment $app --replicas=3 --as=$user
      hints:
        - text: Run the command yourself with `--as=$user`, and read the error word by word. Do it again after each change.
          mark: API group
        - text: A rule has to match the API group, the resource and the verb. Deployments are in the group `apps`, and `kubectl scale` sends a patch.
        - text: Correct the group, and allow `patch` on the subresource.
      solution:
        - sed -i "s/''/apps/; s/update/update, patch/" role.yaml
        - kubectl apply -f role.yaml
      cause:
        view: idea/access/RoleBinding/$ns/on-call
        look: [role/0]
        commands:
          - { run: kubectl get deployment $app --as=$user, mark: API group "apps", text: The request is for the group `apps`. }
          - { run: 'grep -A2 apiGroups role.yaml', mark: apiGroups, text: 'The rules are for the core group, and lack `patch`.' }
      wrongFixes:
        - text: The ClusterRole `edit` allows scaling, and also changing images and reading Secrets.
          do: [kubectl create rolebinding edit --clusterrole=edit --user=$user]
        - text: The right group alone is not enough, because `update` does not include `patch`.
          do:
            - sed -i "s/''/apps/" role.yaml
            - kubectl apply -f role.yaml
    say: The rules named the wrong API group and lacked a verb. A Forbidden error spells out the verb, the resource and the group that a rule needs.
