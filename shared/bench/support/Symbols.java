package bench.support;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.util.Map;

/** Spells the judge's symbols in ASCII where the terminal's encoding would turn them into question marks. */
public final class Symbols extends FilterWriter {
    private static final Map<Character, String> IN_ASCII = Map.of('✓', "+", '✗', "x", '→', "->", '…', "...");

    private Symbols(Writer out) {
        super(out);
    }

    /** Returns a writer that flushes after each line. It keeps the symbols only if the charset has all of them. */
    public static PrintWriter printingTo(OutputStream out, Charset charset) {
        boolean hasSymbols = IN_ASCII.keySet().stream().allMatch(charset.newEncoder()::canEncode);
        var encoded = new OutputStreamWriter(out, charset);
        return new PrintWriter(hasSymbols ? encoded : new Symbols(encoded), true);
    }

    @Override
    public void write(int character) throws IOException {
        write(String.valueOf((char) character));
    }

    @Override
    public void write(char[] characters, int offset, int length) throws IOException {
        write(new String(characters, offset, length));
    }

    @Override
    public void write(String text, int offset, int length) throws IOException {
        String spelled = text.substring(offset, offset + length);
        for (Map.Entry<Character, String> symbol : IN_ASCII.entrySet()) {
            spelled = spelled.replace(symbol.getKey().toString(), symbol.getValue());
        }
        out.write(spelled);
    }
}
