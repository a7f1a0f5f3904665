/** The function runs again only when one of its arguments is not the same as last time. */
export function rememberLast<Given extends unknown[], Result>(
  compute: (...given: Given) => Result,
): (...given: Given) => Result {
  let last: { readonly given: Given; readonly result: Result } | undefined;
  return (...given) => {
    if (!last?.given.every((one, i) => one === given[i])) last = { given, result: compute(...given) };
    return last.result;
  };
}
