import type { Glossary } from '../../../words/language.ts';

/** `also` has inflected forms, and the English names by which the diagram asks for its parts. */
export const GLOSSARY: Glossary = {
  'Control Plane': {
    text: 'Die Teile, die entscheiden: Sie speichern das Soll, vergleichen es mit dem Ist und verteilen die Arbeit.',
  },
  Node: {
    isCommon: true,
    text: 'Ein Rechner des Clusters. Auf Workern laufen die Apps, auf Control-Plane-Nodes die Teile, die entscheiden.',
  },
  'API-Server': {
    also: ['API-Servern', 'API server', 'kube-apiserver'],
    text: 'Die einzige Tür zum Cluster. Wer etwas wissen oder ändern will, fragt hier, ob Mensch oder Komponente.',
  },
  etcd: { text: 'Das Gedächtnis des Clusters: eine kleine Datenbank, mit der nur der API-Server spricht.' },
  Scheduler: { text: 'Wählt für jeden neuen Pod einen Node. Er notiert nur die Wahl und startet nichts.' },
  Controller: {
    isCommon: true,
    text: 'Eine Schleife, die Soll und Ist vergleicht und etwas gegen den Unterschied tut.',
  },
  'Node-Controller': {
    text: 'Achtet auf die Heartbeats der Nodes. Bleiben sie aus, markiert er den Node und lässt später dessen Pods entfernen.',
  },
  Unknown: {
    text: 'So nennt die API einen Node, von dem sie nichts mehr hört: Er kann tot oder nur abgeschnitten sein. kubectl zeigt NotReady.',
  },
  'Controller-Manager': {
    also: ['controller manager'],
    text: 'Ein Programm, in dem die meisten Controller des Clusters laufen.',
  },
  'Cloud-Controller-Manager': {
    also: ['Cloud-Controller', 'cloud controller manager'],
    text: 'Holt von der Cloud, was der Cluster braucht: Load Balancer, Routen und Auskunft über verschwundene Maschinen.',
  },
  Kubelet: {
    text: 'Der Agent auf jedem Node. Er sorgt dafür, dass die Pods seines Nodes laufen, und meldet ihren Zustand.',
  },
  containerd: {
    also: ['Container-Runtime'],
    text: 'Das Programm auf einem Node, das im Auftrag des Kubelets Images lädt und Container startet und stoppt.',
  },
  'kube-proxy': {
    text: 'Macht aus der Pod-Liste eines Service Regeln für den Kernel des Nodes. Keine Anfrage geht durch ihn hindurch.',
  },
  iptables: {
    text: 'Regeln im Kernel jedes Nodes. Für Services ändern sie das Ziel eines Pakets: von der Adresse des Service auf die eines Pods.',
  },
  CoreDNS: { text: 'Nennt Pods die Adresse zu einem Namen wie web.default.svc.cluster.local.' },
  'Load Balancer': {
    also: ['Load Balancern'],
    text: 'Steht vor mehreren Servern und reicht jede Verbindung an einen weiter, der antwortet.',
  },
  kubectl: { text: 'Der Befehl, den Menschen tippen. Er macht aus ihren Wünschen Anfragen an den API-Server.' },
  CRI: { text: 'Container Runtime Interface: die Aufrufe, mit denen ein Kubelet jede Container-Runtime steuert.' },
  CNI: {
    also: ['CNI-Plugin'],
    text: 'Container Network Interface: So wird das Netzwerk-Plugin eines Nodes gebeten, einem Pod seine Adresse zu geben und sie zurückzunehmen.',
  },
  Pod: {
    text: 'Ein oder mehrere Container mit gemeinsamer Adresse, die immer zusammen auf einem Node laufen. Ein Pod zieht nie um: Er wird ersetzt.',
  },
  'statischer Pod': {
    also: ['statischen Pod', 'statische Pod'],
    text: 'Ein Pod, den ein Kubelet aus einer Datei auf seinem Node startet, egal was der API-Server sagt. So läuft die Control Plane selbst.',
  },
  Container: {
    isCommon: true,
    text: 'Ein Programm mit eigenen Dateien und eigener Sicht auf die Maschine, gestartet aus einem Image.',
  },
  Image: {
    isCommon: true,
    text: 'Die Dateien eines Programms, so verpackt, dass jeder Node sie laden und starten kann.',
  },
  Sandbox: { text: 'Die leere Hülle eines Pods: sein Netz und seine Adresse, angelegt vor dem ersten Container.' },
  Probe: {
    isCommon: true,
    text: 'Eine Frage, die das Kubelet einem Container immer wieder stellt: Lebst du, bist du bereit, bist du gestartet?',
  },
  'Crash-Loop': {
    also: ['CrashLoopBackOff'],
    text: 'Ein Container endet kurz nach jedem Start. Das Kubelet startet ihn neu und wartet jedes Mal länger.',
  },
  'Back-off': { text: 'Nach jedem Fehlschlag länger auf den nächsten Versuch warten, damit niemand überflutet wird.' },
  Request: {
    also: ['CPU-Request'],
    text: 'CPU und RAM, die ein Pod reserviert. Der Scheduler rechnet damit, nicht mit dem echten Verbrauch.',
  },
  'QoS-Klasse': {
    also: ['QoS'],
    text: 'Wer zuerst gehen muss, wenn einem Node der RAM ausgeht; das folgt aus den Requests und Limits der Container.',
  },
  Manifest: {
    isCommon: true,
    text: 'Ein Text, meist YAML, der sagt, was du haben willst. Den Weg dahin findet Kubernetes.',
  },
  Deployment: {
    text: 'Der Wunsch nach einer Anzahl Kopien einer App. Ändert sich die App, ersetzt es sie nach und nach.',
  },
  ReplicaSet: { text: 'Hält die Zahl gleicher Pods. Ein Deployment erstellt eines für jede Version seiner App.' },
  StatefulSet: { text: 'Hält Pods mit festen Namen wie db-0 und db-1 und gibt jedem eigenen Speicher.' },
  Job: { text: 'Lässt Pods laufen, bis genug von ihnen Erfolg hatten, und hört dann auf.' },
  CronJob: { text: 'Erstellt zu jedem Termin eines Zeitplans einen Job.' },
  Autoscaler: {
    also: ['HorizontalPodAutoscaler', 'HPA'],
    text: 'Passt die Zahl der Pods einer App an ihre Auslastung an.',
  },
  'metrics-server': { text: 'Ein Add-on, das jedes Kubelet fragt, wie viel CPU und RAM seine Pods brauchen.' },
  DaemonSet: { text: 'Hält einen Pod auf jedem Node oder auf jedem Node einer Sorte.' },
  Rollout: {
    isCommon: true,
    text: 'Der Wechsel von einer Version einer App zur nächsten, immer ein paar Pods auf einmal.',
  },
  Revision: {
    isCommon: true,
    text: 'Eine Zahl, die mit jeder Änderung wächst. So lässt sich sagen, welcher Stand gemeint ist.',
  },
  Namespace: { text: 'Ein Raum für Namen: Objekte in verschiedenen Namespaces dürfen gleich heißen.' },
  Label: { isCommon: true, text: 'Ein Paar wie app=web an einem Objekt. Daran finden es andere.' },
  Selektor: {
    isCommon: true,
    text: 'Sagt, welche Labels ein Objekt haben muss, um gemeint zu sein: So findet ein Service seine Pods.',
  },
  Besitzer: {
    isCommon: true,
    text: 'Das Objekt, für das ein anderes erstellt wurde. Wird der Besitzer gelöscht, geht sein Besitz mit.',
  },
  Finalizer: { text: 'Ein Vermerk an einem Objekt: Nicht entfernen, bevor ich aufgeräumt habe.' },
  Quota: { text: 'Wie viel ein Namespace von etwas haben darf. Was zu viel wäre, wird abgelehnt.' },
  Condition: {
    isCommon: true,
    text: 'Eine zuletzt gemeldete Aussage über ein Objekt: wahr, falsch oder unbekannt, seit wann und warum.',
  },
  Event: {
    isCommon: true,
    text: 'Eine kurze Notiz für Menschen, die eine Komponente zu einem Objekt hinterlässt. Sie bleibt eine Stunde.',
  },
  Binding: { text: 'Die Notiz des Schedulers an den API-Server: Dieser Pod gehört auf jenen Node.' },
  Taint: { text: 'Eine Markierung an einem Node, die alle Pods fernhält, die sie nicht tolerieren.' },
  Toleration: {
    text: 'Erlaubt einem Pod, trotz eines bestimmten Taints auf einem Node zu laufen, dauerhaft oder befristet.',
  },
  Affinity: { isCommon: true, text: 'Was für einen Node ein Pod will, und welchen Pods er nah oder fern sein will.' },
  Cordon: { text: 'Einen Node für neue Pods sperren. Was dort läuft, bleibt.' },
  Drain: { text: 'Einen Node vor der Wartung leeren: Er wird für neue Pods gesperrt, und seine Pods sollen gehen.' },
  Eviction: { text: 'Ein Pod muss seinen Node verlassen: wegen eines Drains, eines stummen Nodes oder knappen RAMs.' },
  Claim: {
    also: ['PersistentVolumeClaim'],
    text: 'Die Anforderung von Speicher, der Pods überlebt. Pods nennen den Claim; der Cluster findet oder erstellt ein Volume dafür.',
  },
  PersistentVolume: {
    text: 'Der Eintrag für ein Stück Speicher, etwa einen Ordner oder eine Disk. Es dient jeweils einem Claim.',
  },
  Provisioner: {
    text: 'Ein Programm, das ein Volume anlegt, wenn ein Claim eines braucht. Die StorageClass sagt, welches Programm.',
  },
  Operator: {
    text: 'Ein Controller, den jemand für eine Custom Resource geschrieben hat. Er läuft in einem Pod, wie jede App.',
  },
  Preemption: { text: 'Weniger wichtige Pods werden gestoppt, um Platz für einen wichtigeren zu schaffen.' },
  Service: { text: 'Eine Adresse, die bleibt, vor Pods, die kommen und gehen.' },
  EndpointSlice: {
    also: ['Endpoint'],
    text: 'Die Liste der Adressen hinter einem Service, mit einem Vermerk, welche bereit sind.',
  },
  'virtuelle Adresse': {
    also: ['virtuellen Adresse', 'virtuelle Adressen', 'virtuellen Adressen', 'ClusterIP'],
    text: 'Eine Adresse, die keine Maschine hat. Regeln auf jedem Node ersetzen sie durch die eines Pods.',
  },
  NodePort: { text: 'Derselbe Port auf jedem Node, der von außerhalb des Clusters zu einem Service führt.' },
  Ingress: {
    text: 'Regeln, die HTTP-Anfragen nach Host und Pfad an Services schicken. Ein Proxy in einem Pod setzt sie um.',
  },
  NetworkPolicy: {
    text: 'Sagt, wer mit den ausgewählten Pods sprechen darf oder mit wem sie sprechen dürfen. Andere Pakete werden verworfen.',
  },
  'Connection Tracking': {
    text: 'Linux merkt sich, wie es das erste Paket einer Verbindung geändert hat, und behandelt alle weiteren und die Antworten passend.',
  },
  Authentifizierung: { also: ['authn'], text: 'Wer fragt? Ein Zertifikat oder Token beweist es.' },
  Autorisierung: { also: ['authz'], text: 'Darf er das? Meist entscheiden Rollen darüber.' },
  RBAC: { text: 'Rechte nach Rollen: Eine Rolle listet, was womit getan werden darf; ein Binding sagt, wer sie hat.' },
  Admission: { text: 'Die letzte Prüfung vor dem Speichern. Sie kann Fehlendes ergänzen oder ablehnen.' },
  Validierung: { isCommon: true, text: 'Ist das Objekt gültig? Wenn nicht, nennt die Antwort jeden Fehler.' },
  Watch: {
    also: ['Watches'],
    text: 'Eine Anfrage, die offen bleibt: Der API-Server schickt jede Änderung sofort, niemand muss nachfragen.',
  },
  Informer: { text: 'Die eigene Kopie der Objekte, um die sich eine Komponente kümmert; ein Watch hält sie aktuell.' },
  Workqueue: {
    text: 'Namen der Objekte, die ein Controller noch prüfen muss. Jedes steht nur einmal darin, so oft es sich auch ändert.',
  },
  Lease: {
    text: 'Ein kleines Objekt, das alle paar Sekunden erneuert wird. Wer damit aufhört, gilt als weg: So werden Nodes vermisst und Leader ersetzt.',
  },
  Leader: {
    text: 'Von mehreren gleichen Programmen das, das handelt. Die anderen warten und übernehmen, wenn es verstummt.',
  },
  Quorum: { text: 'Mehr als die Hälfte der Mitglieder von etcd. Nur was ein Quorum notiert hat, zählt.' },
  Term: {
    text: 'Die nummerierte Zeit zwischen zwei Leader-Wahlen in etcd. Wer aus einem älteren Term spricht, wird nicht gehört.',
  },
  Heartbeat: { text: 'Eine Nachricht, die nur sagt: Ich bin noch da. Bleibt sie aus, fällt das auf.' },
};
