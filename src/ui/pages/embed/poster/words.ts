import type { LanguageCode } from '../../../../words/languages.ts';

const ENGLISH = {
  play: 'Play',
  goOn: 'Go on',
  starting: 'Starting…',
  cancel: 'Cancel',
  open: 'Open in Orrery',
  touch: 'Pull a plug, or tap a pod.',
  title: 'A working model of Kubernetes',
  invitation: 'Press Play, and a cluster runs in this page.',
  apiserver: 'API server',
  controllers: 'Controllers',
  controlPlane: 'Control plane',
  workers: 'Worker nodes',
  nodes: 'Nodes',
  off: 'No power',
  notShown: (why: string) => `This story cannot be shown: ${why}.`,
  notLoaded: 'its player could not be loaded; check the connection and try again',
};

export type FrameWords = typeof ENGLISH;

/** What an embed says before Play. It stands here in all languages (machine-translated), as a whole language weighs more than the frame. */
export const FRAME_WORDS: Readonly<Record<LanguageCode, FrameWords>> = {
  en: ENGLISH,
  de: {
    play: 'Abspielen',
    goOn: 'Fortsetzen',
    starting: 'Startet …',
    cancel: 'Abbrechen',
    open: 'In Orrery öffnen',
    touch: 'Zieh einen Stecker oder tipp auf einen Pod.',
    title: 'Ein laufendes Modell von Kubernetes',
    invitation: 'Drück auf Abspielen, und auf dieser Seite läuft ein Cluster.',
    apiserver: 'API-Server',
    controllers: 'Controller',
    controlPlane: 'Control Plane',
    workers: 'Worker-Nodes',
    nodes: 'Nodes',
    off: 'Kein Strom',
    notShown: (why) => `Diese Geschichte lässt sich nicht zeigen: ${why}.`,
    notLoaded: 'Der Player wurde nicht geladen; prüf die Verbindung und versuch es noch einmal',
  },
  es: {
    play: 'Reproducir',
    goOn: 'Continuar',
    starting: 'Iniciando…',
    cancel: 'Cancelar',
    open: 'Abrir en Orrery',
    touch: 'Desenchufa un nodo o toca un pod.',
    title: 'Un modelo de Kubernetes en marcha',
    invitation: 'Pulsa Reproducir y un clúster funcionará en esta página.',
    apiserver: 'Servidor de la API',
    controllers: 'Controladores',
    controlPlane: 'Plano de control',
    workers: 'Nodos de trabajo',
    nodes: 'Nodos',
    off: 'Sin corriente',
    notShown: (why) => `No se puede mostrar esta historia: ${why}.`,
    notLoaded: 'no se pudo cargar el reproductor; comprueba la conexión y vuelve a intentarlo',
  },
};
