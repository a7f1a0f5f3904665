const MAX_WORK = {
  range: [1, 1_000_000],
  help: 'the work limit of each figure, seed, hand-in or picture, in millions of units; by default 8',
};

const KUBERNETES_VERSION = {
  choices: ['1.35', '1.36', '1.37'],
  help: 'the version of Kubernetes: 1.35 (the default), 1.36 or 1.37',
};

/** For the commands that import an app. */
const IMPORT_FLAGS = {
  source: {
    isRepeated: true,
    help: 'for a folder: which kustomization, chart or manifests in it to deploy; by default, the likeliest',
  },
  component: { isRepeated: true, help: 'for a kustomization: the folder of a component to add' },
  values: { short: 'f', isRepeated: true, help: 'for a chart: a values file' },
  set: { isRepeated: true, help: 'for a chart: KEY=VALUE, as for Helm' },
  release: { help: 'for a chart: the name of its release; by default, the one that the repository uses' },
  var: { isRepeated: true, help: 'NAME=VALUE, for a variable that envsubst would fill in' },
  namespace: { short: 'n', help: 'for manifests: the namespace of objects that name none' },
  entrance: {
    isRepeated: true,
    help: 'a Service that users call, as NAME or NAMESPACE/NAME; by default, those that are published',
  },
  call: {
    isRepeated: true,
    help: 'FROM=TO or FROM=TO:PORT: adds a call from a workload to a Service or a host; commas separate several',
  },
  'hide-call': { isRepeated: true, help: 'FROM=TO: hides a call that was found' },
  role: {
    isRepeated: true,
    help: "WORKLOAD=ROLE: stateless, stateful, singleton, worker or tool; '*=ROLE' covers those of unknown role",
  },
  answers: {
    help: 'a YAML file with answers under the names of their flags; by default, kube-orrery.answers beside the manifests',
  },
  assume: {
    choices: ['all', 'none'],
    help: 'all or none: whether missing objects, add-ons and ports are assumed; by default all, but none if render gets no folder',
  },
};

/**
 * The commands that work on files. The code of NAME is src/server/commands/NAME.ts, which is built into lib/NAME.js and
 * loaded on demand. It exports `run({ files, ...flags })`, which returns or resolves to the exit code.
 *
 * `files` is the least and the most that a command takes. A flag is a text, unless it has `isSwitch` or a `range` (whole
 * numbers, or any with `hasFraction`). It may have `choices`, and a `short` name. One that `isRepeated` is a list.
 */
export const COMMANDS = {
  check: {
    synopsis: 'FILE... [--seeds <number>] [--tell] [--homework] [--labs [--strict] [--offline]]',
    about: `Checks lessons, and figures in Markdown, HTML or YAML files. It plays a lesson with several seeds, and prints
FILE:LINE and what to change for every mistake. The exit code is 1 if there is one. With --labs, it plays the commands
of a workshop instead. Name its folder, or its pages in order. It downloads what those commands fetch.`,
    files: [1, Infinity],
    flags: {
      seeds: { range: [1, 10_000], help: 'how many seeds to play, from that of the lesson on; by default 10' },
      tell: {
        isSwitch: true,
        help: 'print what each stop did with the first seed; for --labs, how each block was read, and its output',
      },
      homework: {
        isSwitch: true,
        help: 'also try skipping stops and wrong work, and count what is unfair as a mistake',
      },
      labs: { isSwitch: true, help: "play the commands of a workshop's pages, as a reader with lab.js would" },
      strict: { isSwitch: true, help: 'for --labs: also fail for warnings, such as output that differs from the page' },
      offline: { isSwitch: true, help: 'for --labs: download nothing, and report the commands that need a download' },
      settings: { help: "for --labs: the lab's settings; by default lab.yaml beside the pages" },
      'max-work': MAX_WORK,
    },
  },
  figures: {
    synopsis: 'FOLDER [--source <folder>] [--script <address>] [--lean]',
    about: `Finishes a site that MkDocs, Hugo or anything else has built into FOLDER. It checks each orrery block, puts the
figure with its first frame in its place, and adds Orrery's scripts as FOLDER/orrery. With a mistake it changes nothing,
and the exit code is 1.`,
    files: [1, 1],
    flags: {
      source: { help: "the folder of the site's Markdown, so that a mistake is reported at its line there" },
      script: { help: 'the address of a kube-orrery.js that is published elsewhere; nothing is copied then' },
      lean: { isSwitch: true, help: "copy only what the site's pages load or link to" },
      'max-work': MAX_WORK,
    },
  },
  copy: {
    synopsis: 'FOLDER [--lean [--source <folder>]]',
    about: `Copies Orrery's scripts and pages into a new folder of your site, such as static/orrery, or updates them there.`,
    files: [1, 1],
    flags: {
      lean: { isSwitch: true, help: "copy only what the site's pages load or link to" },
      source: { help: "for --lean: the folder of the site's pages and configuration; by default the current one" },
    },
  },
  render: {
    synopsis: 'FILE... --out <file.svg> [--view <view>] [--step <step>] [--theme <theme>] [--size <size>]',
    about: `Draws a figure, a Markdown file's orrery block, a lesson, a saved run or manifests as SVG, without a browser.
A FILE may be the folder of a repository, a kustomization or a chart. The file - is the standard input. The same input
gives the same bytes.`,
    files: [1, Infinity],
    flags: {
      out: {
        short: 'o',
        help: 'the SVG file to write, or a .mmd file for the diagram as Mermaid; by default, the standard output',
      },
      view: {
        help: "diagram, diagram/plain, apps, map, machines, idea/NAME, pod/NAMESPACE/NAME or another; the start of a pod's name is enough",
      },
      layers: { help: "the map's layers, with commas: traffic, components, rules, capacity, storage" },
      step: { help: "a lesson's stop or a figure's step, by name or number, or 0 for the start; by default, the end" },
      theme: {
        choices: ['light', 'dark', 'auto', 'contrast', 'projector'],
        help: 'light (the default), dark, contrast, projector, or auto to follow the viewer',
      },
      size: {
        help: 'WIDTH or WIDTHxHEIGHT in pixels, without the caption; by default 1200 wide, and the diagram 900. A picture that needs more is larger, and a figure below 620 takes its narrow layout',
      },
      caption: { help: "the sentence below the picture, in place of the usual one; '' for none" },
      title: { help: 'what a screen reader calls the picture' },
      'no-fonts': { isSwitch: true, help: "leave out the fonts (118 kB), and use the viewer's" },
      check: { isSwitch: true, help: 'write nothing, and exit with 1 if the file of --out is not up to date' },
      block: { range: [1, 10_000], help: 'which orrery block of a Markdown file, from 1' },
      value: { help: 'for a figure: on or off for its switch, or a number for its slider' },
      seed: { range: [0, 2 ** 32 - 1], help: 'for manifests and lessons: another seed' },
      ...IMPORT_FLAGS,
      'kubernetes-version': {
        ...KUBERNETES_VERSION,
        help: "for manifests and lessons: 1.35, 1.36 or 1.37; by default 1.35, or the lesson's own",
      },
      profile: { help: 'for manifests: which cluster: kind (the default), ha or cloud' },
      workers: { range: [0, 200], help: 'for manifests: how many worker nodes' },
      cpu: { help: 'for manifests: the CPUs of each node; by default 4, or more if the app of a folder needs that' },
      memory: { help: 'for manifests: the memory of each node; by default 8Gi, or more in the same way' },
      'ignore-errors': { isSwitch: true, help: 'for manifests: draw the other objects when the cluster refuses some' },
      'max-work': MAX_WORK,
    },
  },
  drill: {
    synopsis: 'PATH... [--workers <number>] [--cpu <cpus>] [--memory <size>] [--format <format>] [--baseline <report>]',
    about: `Deploys a folder, a chart or manifests in a model cluster, plays each single failure under traffic, and prints what it
costs, why, and which patch has helped. Nothing leaves this computer. The exit code is 1 only if something is worse than in
your baseline or exceeds a threshold, and 2 if the input cannot be used or the check depends on something that was not measured.`,
    files: [1, Infinity],
    flags: {
      details: { isSwitch: true, help: 'also print causes, advice, every failure, the assumptions and the patches' },
      format: { choices: ['text', 'markdown', 'json'], help: 'text (the default), markdown or json' },
      'kubernetes-version': KUBERNETES_VERSION,
      workers: { range: [1, 200], help: 'how many worker nodes; by default 3' },
      cpu: { help: 'the CPUs of each node; by default 4' },
      memory: { help: 'the memory of each node; by default 8Gi' },
      zones: { range: [1, 26], help: 'over how many zones the nodes are spread; by default, none' },
      cloud: {
        isSwitch: true,
        help: 'use a cloud, whose disks can move between the nodes of a zone; by default, volumes are local',
      },
      only: { help: 'which failures, separated by commas: node, drain, rollout, zone, api-server' },
      rate: {
        range: [1, 100],
        help: 'how many requests users send in a second; by default 20, or fewer for an app with over 16 calls unless lost requests have a threshold',
      },
      'start-seconds': {
        range: [0, 300],
        hasFraction: true,
        help: 'how long an image that the model does not know takes until it listens; by default 0.3',
      },
      confirm: {
        isRepeated: true,
        help: "an assumption that holds, as an open question names it, such as Secret/db or 'image/*'; commas separate several",
      },
      'no-budgets': { isSwitch: true, help: 'the cluster of a dump really has no PodDisruptionBudgets' },
      'no-remedies': { isSwitch: true, help: 'do not try changes, which takes about as long again' },
      baseline: { help: 'an earlier report from --format json; the drill fails if something has got worse since' },
      'max-lost': { range: [0, 1_000_000], help: 'a threshold: how many requests one failure may lose' },
      'max-outage': { range: [0, 419], help: 'a threshold: for how many seconds one failure may lose requests' },
      'max-down': { range: [0, 419], help: 'a threshold: for how many seconds one failure may take a workload down' },
      'fail-if-stuck': { isSwitch: true, help: 'a threshold: no drain or rollout may get stuck' },
      'fail-if-data-lost': { isSwitch: true, help: 'a threshold: no failure may lose data' },
      seed: { range: [0, 2 ** 32 - 1], help: 'another seed, with which pods get other nodes' },
      ...IMPORT_FLAGS,
      'max-work': { ...MAX_WORK, help: 'the work limit of each run, in millions of units; by default 150' },
    },
  },
  grade: {
    synopsis: 'LESSON FILE... [--csv <file>] [--feedback <folder> [--solutions]]',
    about: `Marks homework. It replays each file that a student has handed in against your lesson, and prints a table.
LESSON is a file, or the name of one of Orrery's own lessons. A FILE may be a folder. A file that cannot be marked is a row that says why.`,
    files: [2, Infinity],
    flags: {
      csv: { help: 'also write the table to this CSV file; with "-", print only the CSV' },
      feedback: { help: 'write a feedback sheet for each student into this folder' },
      solutions: { isSwitch: true, help: 'show the right answers and the solutions on the feedback sheets' },
      'max-work': MAX_WORK,
    },
  },
};

const PORT = [0, 65_535];
const OF_API = {
  kubeconfig: { help: "a new file for the clients' configuration; by default, a temporary one" },
  'local-webhooks': {
    isSwitch: true,
    help: 'lets the cluster call webhooks at https://127.0.0.1 or localhost on this computer',
  },
};
const ofPage = (host) => ({
  synopsis: '[--port <number>] [--host <address>] [--api-port <number>] [--no-api]',
  flags: {
    port: { range: PORT, help: 'where the page is; by default 4173, or the next free one' },
    host: { help: `who may open the page; by default, ${host}. The API stays on 127.0.0.1` },
    'api-port': { range: PORT, help: 'where the API is; by default, any free port' },
    'no-api': { isSwitch: true, help: 'the page alone' },
    ...OF_API,
  },
});

/** The commands that keep running, which main.mjs starts itself. */
export const SERVERS = new Map([
  [
    undefined,
    {
      ...ofPage('127.0.0.1, which is this computer alone. 0.0.0.0 is your whole network'),
      about: `Serves Orrery, a working model of Kubernetes that runs in the browser, with its manual at /manual/. It also
serves the API of the cluster that is open in the page, for kubectl and other programs on this computer.`,
    },
  ],
  [
    'classroom',
    {
      ...ofPage('0.0.0.0, which is your whole network'),
      about: 'Serves Orrery to the whole local network, with a broker through which a class follows you.',
    },
  ],
  [
    'serve',
    {
      synopsis: '[--port <number>] [--seed <number>] [--profile <name>] [--workers <number>] [--speed <factor>]',
      about: 'Runs a cluster without a page, and serves its API on this computer.',
      flags: {
        port: { range: PORT, help: 'where the API is; by default, any free port' },
        seed: { range: [0, 2 ** 32 - 1], help: 'the same seed makes the same cluster; by default 1' },
        'kubernetes-version': KUBERNETES_VERSION,
        profile: { help: 'which cluster: kind (the default), ha or cloud' },
        workers: { range: [0, 5000], help: 'how many worker nodes' },
        speed: { range: [1, 1000], hasFraction: true, help: 'how many times as fast as real time; by default 1' },
        ...OF_API,
      },
    },
  ],
]);
