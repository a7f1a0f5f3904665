/** Whether a fact is of one of these kinds. Unlike a pattern for its name, a kind that is renamed makes a type error. */
export const says = <Kind extends string>(fact: { readonly say: Kind }, ...kinds: NoInfer<Kind>[]): boolean =>
  kinds.includes(fact.say);
