import type { Glossary } from '../../../words/language.ts';

/** A plural that is not the term with an `s` behind it stands in `also`. */
export const GLOSSARY: Glossary = {
  'plano de control': {
    also: ['control plane'],
    text: 'Las piezas que deciden: guardan lo pedido, lo comparan con lo que hay y reparten el trabajo.',
  },
  nodo: {
    isCommon: true,
    also: ['node'],
    text: 'Una máquina del clúster. Los workers ejecutan las apps; los nodos del plano de control, las piezas que deciden.',
  },
  'API server': {
    also: ['kube-apiserver'],
    text: 'La única puerta del clúster. Quien quiere saber o cambiar algo lo pide aquí, sea persona o pieza.',
  },
  etcd: { text: 'La memoria del clúster: una pequeña base de datos con la que solo habla el API server.' },
  scheduler: { text: 'El planificador: elige un nodo para cada pod nuevo. Solo anota la elección; no arranca nada.' },
  controlador: {
    isCommon: true,
    also: ['controller', 'controladores'],
    text: 'Un controlador es un bucle que compara lo pedido con lo que hay y corrige la diferencia.',
  },
  'controlador de nodos': {
    text: 'Vigila los latidos de los nodos. Si cesan, marca el nodo y más tarde hace retirar sus pods.',
  },
  Unknown: {
    text: 'Lo que dice la API de un nodo del que ya no sabe nada: puede estar muerto o solo aislado. kubectl muestra NotReady.',
  },
  'controller manager': { text: 'El programa en el que corren casi todos los controladores del clúster.' },
  'cloud controller manager': {
    also: ['cloud controller'],
    text: 'Pide a la nube lo que el clúster necesita: balanceadores, rutas y noticias de máquinas desaparecidas.',
  },
  kubelet: { text: 'El agente de cada nodo. Hace que corran los pods de su nodo e informa de cómo están.' },
  containerd: {
    also: ['runtime', 'runtime de contenedores'],
    text: 'El programa del nodo que descarga imágenes e inicia y detiene contenedores, según le dice el kubelet.',
  },
  'kube-proxy': {
    text: 'Convierte la lista de pods de un Service en reglas para el kernel del nodo. Ninguna petición pasa por él.',
  },
  iptables: {
    text: 'Reglas en el kernel de cada nodo. Cambian el destino de un paquete: de la dirección de un Service a la de un pod.',
  },
  CoreDNS: {
    text: 'Responde con una dirección a los pods que preguntan por un nombre, como web.default.svc.cluster.local.',
  },
  'balanceador de carga': {
    also: ['balanceador', 'balanceadores', 'load balancer'],
    text: 'Un balanceador de carga va delante de varios servidores y pasa cada conexión a uno que responda.',
  },
  kubectl: { text: 'El comando que escriben las personas. Convierte lo que piden en peticiones al API server.' },
  CRI: { text: 'Container Runtime Interface: las llamadas con las que un kubelet dice a cualquier runtime qué hacer.' },
  CNI: {
    text: 'Container Network Interface: cómo se pide al plugin de red de un nodo que dé a un pod su dirección, y que la retire.',
  },

  pod: {
    text: 'Uno o más contenedores que comparten una dirección y corren juntos en un nodo. Un pod nunca se mueve: se reemplaza.',
  },
  'pod estático': {
    also: ['pods estáticos'],
    text: 'Un pod que el kubelet ejecuta desde un archivo de su nodo, diga lo que diga el API server. Así corre el propio plano de control.',
  },
  contenedor: {
    isCommon: true,
    also: ['contenedores'],
    text: 'Un programa con sus propios archivos y su propia vista de la máquina, iniciado desde una imagen.',
  },
  imagen: {
    isCommon: true,
    also: ['imágenes'],
    text: 'Los archivos de un programa, empaquetados para que cualquier nodo los descargue y ejecute.',
  },
  sandbox: { text: 'La cáscara vacía de un pod: su red y su dirección, creadas antes del primer contenedor.' },
  sonda: {
    also: ['probe'],
    text: 'En inglés, probe: lo que el kubelet pregunta una y otra vez a un contenedor. ¿Vives (liveness), estás listo (readiness), ya arrancaste (startup)?',
  },
  'bucle de caídas': {
    also: ['CrashLoopBackOff'],
    text: 'Un contenedor termina poco después de cada arranque. El kubelet lo reinicia y espera cada vez más.',
  },
  'back-off': { text: 'Esperar más tras cada fallo antes de reintentar, para no saturar a nadie.' },
  request: { isCommon: true, text: 'CPU y memoria que un pod reserva. El scheduler cuenta esto, no el uso real.' },
  'calidad de servicio': {
    also: ['QoS'],
    text: 'Quién se va primero si un nodo se queda sin memoria; depende de lo que los contenedores de un pod reservan y pueden usar.',
  },

  manifiesto: {
    isCommon: true,
    text: 'Un texto, casi siempre YAML, que dice lo que quieres tener. Kubernetes averigua cómo lograrlo.',
  },
  Deployment: { text: 'El deseo de tener tantas copias de una app. Las reemplaza poco a poco cuando la app cambia.' },
  ReplicaSet: { text: 'Mantiene un número de pods iguales. Un Deployment crea uno por cada versión de su app.' },
  StatefulSet: { text: 'Mantiene pods con nombres fijos, como db-0 y db-1, cada uno con su almacenamiento.' },
  Job: { text: 'Ejecuta pods hasta que cierto número termina bien, y entonces para.' },
  CronJob: { text: 'Crea un Job a cada hora programada.' },
  autoscaler: { also: ['HorizontalPodAutoscaler', 'HPA'], text: 'Ajusta el número de pods de una app según su carga.' },
  'metrics-server': { text: 'Un complemento que pregunta a cada kubelet cuánta CPU y memoria usan sus pods.' },
  DaemonSet: { text: 'Mantiene un pod en cada nodo, o en cada nodo de cierto tipo.' },
  rollout: {
    also: ['rolling update'],
    text: 'El paso de una versión de una app a la siguiente, unos pocos pods cada vez.',
  },
  revisión: {
    isCommon: true,
    also: ['revisiones'],
    text: 'Un número que crece con cada cambio, para poder decir de qué estado se habla.',
  },
  namespace: { text: 'Un espacio de nombres: objetos de namespaces distintos pueden llamarse igual.' },
  etiqueta: {
    isCommon: true,
    text: 'En inglés, label: un par como app=web en un objeto. Así lo encuentran los demás.',
  },
  selector: {
    isCommon: true,
    text: 'Dice qué etiquetas debe tener un objeto para ser elegido: así encuentra un Service sus pods.',
  },
  dueño: { isCommon: true, text: 'El objeto para el que se creó otro. Si se elimina el dueño, lo suyo se va con él.' },
  finalizer: { text: 'Una nota en un objeto que dice: no lo borres hasta que yo limpie.' },
  cuota: { isCommon: true, text: 'Cuánto de algo puede tener un namespace. Lo que exceda se rechaza.' },
  condición: {
    isCommon: true,
    also: ['condiciones'],
    text: 'Un hecho sobre un objeto según el último informe: verdadero, falso o desconocido, desde cuándo y por qué.',
  },
  evento: {
    isCommon: true,
    text: 'Una nota breve que una pieza deja sobre un objeto, para las personas. Se guarda una hora.',
  },

  Binding: { text: 'La nota del scheduler al API server: este pod va en ese nodo.' },
  taint: { text: 'Una marca en un nodo que aleja a los pods, salvo a los que la toleran.' },
  toleration: { text: 'Permite que un pod corra en un nodo pese a cierto taint, siempre o por un tiempo.' },
  afinidad: { isCommon: true, text: 'Qué tipo de nodo quiere un pod, y de qué pods quiere estar cerca o lejos.' },
  cordon: {
    also: ['acordonar', 'acordona', 'acordonado'],
    text: 'Cerrar un nodo a pods nuevos. Lo que ya corre allí se queda.',
  },
  drain: {
    text: 'Vaciar un nodo antes de trabajar en él: se cierra a pods nuevos y se pide a los suyos que se vayan.',
  },
  desalojo: {
    also: ['eviction', 'desaloja'],
    text: 'Un pod debe dejar su nodo: por un drain, porque el nodo calla o por falta de memoria.',
  },
  claim: {
    also: ['PersistentVolumeClaim'],
    text: 'Una solicitud de almacenamiento que sobrevive a los pods. Los pods nombran el claim; el clúster le busca o le crea un volumen.',
  },
  PersistentVolume: {
    text: 'La ficha de un almacenamiento, como una carpeta o un disco. Sirve a un solo claim a la vez.',
  },
  provisioner: { text: 'Un programa que crea un volumen cuando un claim lo necesita. Una StorageClass dice cuál.' },
  operador: {
    also: ['operadores'],
    text: 'Un controlador escrito para un recurso personalizado. Corre en un pod, como cualquier app.',
  },
  preemption: { text: 'Se detienen pods menos importantes para dejar lugar a uno que importa más.' },

  Service: { text: 'Una dirección fija delante de pods que van y vienen.' },
  EndpointSlice: {
    also: ['endpoint'],
    text: 'Las direcciones detrás de un Service, con una marca en las que están listas.',
  },
  'dirección virtual': {
    also: ['direcciones virtuales', 'ClusterIP'],
    text: 'Una dirección que ninguna máquina tiene. Las reglas de cada nodo la cambian por la de un pod.',
  },
  NodePort: { text: 'El mismo puerto en todos los nodos, que lleva a un Service desde fuera del clúster.' },
  Ingress: {
    text: 'Reglas que envían peticiones HTTP a los Services según host y ruta. Las aplica un proxy que corre como pod.',
  },
  NetworkPolicy: {
    text: 'Dice quién puede hablar con los pods que selecciona, o con quién pueden hablar ellos. Los demás paquetes se descartan.',
  },
  'seguimiento de conexiones': {
    also: ['conntrack'],
    text: 'Linux recuerda cómo cambió el primer paquete de una conexión, y trata igual los siguientes y las respuestas.',
  },

  autenticación: { also: ['authn'], text: '¿Quién pide? Lo prueba un certificado o un token.' },
  autorización: { also: ['authz'], text: '¿Tiene permiso? Casi siempre lo deciden los roles.' },
  RBAC: { text: 'Permisos por rol: un rol dice qué se puede hacer y sobre qué; un binding, quién tiene el rol.' },
  admisión: {
    isCommon: true,
    text: 'El último control antes de guardar algo. Puede completar lo que falta o rechazarlo.',
  },
  validación: { isCommon: true, text: '¿Está bien formado el objeto? Si no, la respuesta enumera cada error.' },
  watch: {
    also: ['watches'],
    text: 'Una petición que queda abierta: el API server envía cada cambio al ocurrir, y nadie tiene que volver a preguntar.',
  },
  informer: { text: 'La copia que una pieza tiene de los objetos que le importan, al día gracias a un watch.' },
  'cola de trabajo': {
    also: ['colas de trabajo'],
    text: 'Nombres de objetos que un controlador aún debe revisar. Cada uno figura una vez, por mucho que cambie.',
  },

  lease: {
    text: 'Un pequeño objeto que se renueva cada pocos segundos. A quien deja de renovarlo se le da por perdido: así se detectan nodos caídos y se relevan líderes.',
  },
  líder: {
    isCommon: true,
    text: 'De varios programas iguales, el que actúa. Los demás esperan y lo relevan si calla.',
  },
  quórum: { text: 'Más de la mitad de los miembros de etcd. Solo cuenta lo que un quórum ha escrito.' },
  mandato: {
    text: 'En inglés, term: el periodo numerado entre dos elecciones de líder de etcd. A quien habla desde un mandato anterior no se le escucha.',
  },
  latido: { also: ['heartbeat'], text: 'Un mensaje que solo dice: sigo aquí. Se nota cuando falta.' },
};
