// The index does not export this file, so that only its users load the tokenizer.
import { QuoteType, Tokenizer } from 'htmlparser2';

/** Receives the parts of an XML text. Texts and values still have their character references. */
interface XmlReader {
  open(tag: { name: string; attributes: readonly (readonly [string, string])[]; isEmpty: boolean }): void;
  close(name: string, offset: number): void;
  text(written: string): void;
  cdata?(text: string): void;
  /** A `<` starts no tag, or an attribute has no value in quotes. */
  malformed?(offset: number): void;
}

const skip = (): undefined => undefined;

/** Reads XML in linear time, without matching its tags. Declarations are skipped, so no entity is expanded or loaded. */
export function readXml(xml: string, reader: XmlReader): void {
  let name = '';
  let attributes: [string, string][] = [];
  let attribute: [string, string] = ['', ''];
  const withoutTag = (start: number, end: number): string => {
    const written = xml.slice(start, end);
    if (written.includes('<')) reader.malformed?.(start);
    return written;
  };
  const tokenizer = new Tokenizer(
    { xmlMode: true, decodeEntities: false },
    {
      onopentagname(start, end) {
        name = withoutTag(start, end);
        attributes = [];
      },
      onattribname(start, end) {
        attribute = [withoutTag(start, end), ''];
      },
      onattribdata(start, end) {
        attribute[1] += xml.slice(start, end);
      },
      onattribend(quote, end) {
        if (quote === QuoteType.Double || quote === QuoteType.Single) attributes.push(attribute);
        else reader.malformed?.(end);
      },
      onopentagend() {
        reader.open({ name, attributes, isEmpty: false });
      },
      onselfclosingtag() {
        reader.open({ name, attributes, isEmpty: true });
      },
      onclosetag(start, end) {
        reader.close(xml.slice(start, end), end);
      },
      ontext(start, end) {
        reader.text(withoutTag(start, end));
      },
      oncdata(start, end, delimiter) {
        reader.cdata?.(xml.slice(start, end - delimiter));
      },
      onattribentity: skip,
      ontextentity: skip,
      oncomment: skip,
      ondeclaration: skip,
      onprocessinginstruction: skip,
      onend: skip,
    },
  );
  // As `<!xml …>`, the declaration also ends when its last `?` is missing.
  tokenizer.write(xml.replace(/^(\s*)<\?/, '$1<!'));
  tokenizer.end();
}
