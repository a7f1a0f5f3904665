/** For a process that runs much code briefly. Node refuses a flag that it does not know, and only Node 20 has this one. */
export const OPTIMISE_LATER = process.versions.node.startsWith('20.') ? ['--interrupt-budget=500000'] : [];
