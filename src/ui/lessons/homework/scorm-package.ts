import { strToU8, zipSync } from 'fflate';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { homeworkOf } from '../../../lessons/homework/homework.ts';
import { withAdditions } from '../../../single-file/contents.ts';

const escaped = (text: string): string =>
  text.replace(/\p{Cc}/gu, ' ').replace(/[<>&"]/g, (one) => `&#${one.charCodeAt(0)};`);

/** A SCORM 1.2 content package with one SCO. `site` is the text of orrery.html, and `passMark` is in percent. */
export function scormPackageOf(lesson: Lesson, site: string, passMark?: number): Uint8Array {
  const homework = homeworkOf(lesson, 'all');
  const page = withAdditions(site, {
    start: 'learn/index.html?homework=scorm',
    files: { 'learn/homework.json': JSON.stringify(homework) },
  });
  const title = `<title>${escaped(lesson.title)}</title>`;
  const mastery = passMark === undefined ? '' : `\n        <adlcp:masteryscore>${passMark}</adlcp:masteryscore>`;
  const manifest = `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="orrery-${homework.of.stops}-${homework.of.setup}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      ${title}
      <item identifier="lesson" identifierref="page" isvisible="true">
        ${title}${mastery}
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
    </resource>
  </resources>
</manifest>
`;
  // The page is compressed already.
  return zipSync({ 'imsmanifest.xml': strToU8(manifest), 'index.html': [strToU8(page), { level: 1 }] });
}
