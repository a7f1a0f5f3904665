const ON_THE_WAY = /^(spec|status|metadata|template|containers|ports|resources|data|\d+|\*)$/;

/** A path without the parts that only lead to its field: `spec.containers.0.resources.limits.memory` is "limits memory". */
export const fieldWordsOf = (path: string): string =>
  path
    .split('.')
    .filter((part) => !ON_THE_WAY.test(part))
    .join(' ');
