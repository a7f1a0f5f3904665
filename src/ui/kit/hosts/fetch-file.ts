interface Limits {
  readonly mostBytes: number;
  readonly patienceMs: number;
}

/** Gets a file without telling its server who asks or from where. `blob` is undefined when the file is too large. */
export async function fetchFile(
  url: string | URL,
  { mostBytes, patienceMs }: Limits,
): Promise<{ status: number; blob?: Blob }> {
  const signal = AbortSignal.timeout(patienceMs);
  const { status, body } = await fetch(url, { credentials: 'omit', referrerPolicy: 'no-referrer', signal });
  const reader = body?.getReader();
  const pieces: BlobPart[] = [];
  let size = 0;
  for (let piece = await reader?.read(); piece?.done === false; piece = await reader?.read()) {
    pieces.push(piece.value);
    size += piece.value.length;
    if (size <= mostBytes) continue;
    await reader?.cancel();
    return { status };
  }
  return { status, blob: new Blob(pieces) };
}
