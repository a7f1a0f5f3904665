import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

/** What a real API server of 1.36 answered where it differs from 1.35. See testdata/golden/README.md. */
export const API_CHANGES: {
  readonly discovery: Readonly<Record<string, { name: string }[]>>;
  readonly columns: Readonly<Record<string, object[]>>;
  readonly steps: readonly object[];
} = JSON.parse(
  gunzipSync(readFileSync(new URL('../testdata/golden/api-changes-v1.36.json.gz', import.meta.url))).toString(),
);

/** The versions whose real API servers were recorded. */
export const RECORDED_VERSIONS = ['v1.35.6', 'v1.36.3'];
