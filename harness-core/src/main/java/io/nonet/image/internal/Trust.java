package io.nonet.image.internal;

/**
 * What Nonet checks downloads against.
 *
 * @param hashicorpKey the OpenPGP key that signs HashiCorp's lists of checksums, in ASCII armor
 * @param checksums those of Toxiproxy and the CNI plugins, which are not signed, as {@code sha256sum} prints them
 */
public record Trust(String hashicorpKey, String checksums) {
    /** The files in {@code images/publishers}. Their key signs until March 2030, and later releases need a renewed one. */
    public static Trust builtIn() {
        return new Trust(
                RecipeFiles.text("publishers/hashicorp.asc"),
                RecipeFiles.text("publishers/toxiproxy.sha256") + RecipeFiles.text("publishers/cni.sha256"));
    }
}
