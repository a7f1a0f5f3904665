import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  QUALITY_VERY_HIGH,
  WebMOutputFormat,
} from 'mediabunny';
import type { Encoder } from './movie.ts';
import { TEXT } from './text.ts';

/** A still picture is repeated this often, because players and editors seek badly inside one long frame. */
const LONGEST_FRAME_MS = 250;

/** MP4 where the browser can encode H.264, because presentation programs play that; otherwise WebM. */
export async function createEncoder({ canvas }: CanvasRenderingContext2D): Promise<Encoder> {
  const { width, height } = canvas;
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height });
  if (codec === null) throw new Error(isSecureContext ? TEXT.noCodec : TEXT.notSecure);
  const format = codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, {
    codec,
    bitrate: QUALITY_VERY_HIGH,
    keyFrameInterval: 5,
    contentHint: 'text',
  });
  output.addVideoTrack(source);
  await output.start();
  let atMs = 0;
  return {
    async add(ms) {
      const repeats = Math.ceil(ms / LONGEST_FRAME_MS);
      for (let i = 0; i < repeats; i++) await source.add((atMs + (i * ms) / repeats) / 1000, ms / repeats / 1000);
      atMs += ms;
    },
    async finish() {
      await output.finalize();
      return new Blob([output.target.buffer as ArrayBuffer], { type: format.mimeType });
    },
    cancel: () => output.cancel(),
  };
}
